package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CurrentLinesTest {

    private static final String ONE = "server.1=127.0.0.1:2881:3881\n";
    private static final String TWO = "server.2=127.0.0.1:2882:3882\n";
    private static final String THREE = "server.3=127.0.0.1:2883:3883\n";

    private Path file;
    private ServerConfig config;

    @BeforeEach
    void load(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("myid"), "1");
        file = Files.writeString(
                directory.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + directory + "\n" + ONE + TWO);
        config = ConfigLoader.load(new String[] {file.toString()}, new Properties())
                .config();
    }

    @Test
    void aRestartTakesTheCurrentLinesAndKeepsTheOtherSettings() throws IOException {
        Files.writeString(file, "dataDir=elsewhere\n" + ONE + TWO + THREE);

        ServerConfig next = CurrentLines.read(config).confirm();

        assertThat(next.ensemble().members()).hasSize(3);
        assertThat(next.storage()).isEqualTo(config.storage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ONE, TWO + THREE, ONE + THREE + "server.2=127.0"})
    void aHalfWrittenFileIsIgnored(String text) throws IOException {
        Files.writeString(file, text);

        assertThat(CurrentLines.read(config).confirm()).isEqualTo(config);
    }

    @Test
    void aFileThatIsStillGrowingIsIgnored() throws IOException {
        Files.writeString(file, ONE + THREE);
        CurrentLines lines = CurrentLines.read(config);

        Files.writeString(file, ONE + THREE + TWO);

        assertThat(lines.confirm()).isEqualTo(config);
    }

    @Test
    void aMissingFileIsIgnored() throws IOException {
        Files.delete(file);

        assertThat(CurrentLines.read(config).confirm()).isEqualTo(config);
    }
}
