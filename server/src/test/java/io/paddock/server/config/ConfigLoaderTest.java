package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigLoaderTest {
    @TempDir
    private Path folder;

    @Test
    void theFileAndMyidAreReadFromDisk() throws IOException, ConfigException {
        Path config = folder.resolve("zoo.cfg");
        Files.writeString(config, "clientPort=2181\ndataDir=" + folder + "\n" + "server.7=h:1:2\n");
        Files.writeString(folder.resolve("myid"), "7\n");

        ServerConfig loaded = ConfigLoader.load(new String[] {config.toString()}, new Properties())
                .config();

        assertThat(loaded.ensemble().serverId()).isEqualTo(7);
        assertThat(loaded.storage().dataDir()).isEqualTo(folder);
    }

    @Test
    void namesMayBeWrittenInUtf8OrLatin1() throws IOException, ConfigException {
        Path config = folder.resolve("zoo.cfg");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1)) {
            Files.writeString(config, "clientPort=1\npaddock.clusterName=\u00e4\ndataDir=/d\n", charset);

            ServerConfig loaded = ConfigLoader.load(new String[] {config.toString()}, new Properties())
                    .config();

            assertThat(loaded.ensemble().clusterName()).isEqualTo("\u00e4");
        }
    }

    @Test
    void aDirectoryStandsForTheConfigurationFileInIt() throws IOException, ConfigException {
        Files.writeString(folder.resolve("zoo.cfg"), "clientPort=2999\ndataDir=/d\n");

        ServerConfig loaded = ConfigLoader.load(new String[] {folder.toString()}, new Properties())
                .config();

        assertThat(loaded.clientPort().listen().port()).isEqualTo(2999);
    }

    @Test
    void theSampleIsUnderstoodAndShowsTheDefaults() throws IOException, ConfigException {
        String sample = Files.readString(Path.of("..", "conf", "zoo_sample.cfg"));
        String allSet = sample.replaceAll("(?m)^#(?=[a-zA-Z0-9.]+=)(?!server\\.)", "");
        assertThat(allSet).contains("\nmaxClientCnxns=60\n").contains("\n#server.1=");

        ParsedConfig asItIs = new ConfigFixture().parse(sample);
        ParsedConfig uncommented = new ConfigFixture().parse(allSet);

        assertThat(asItIs.notices()).isEmpty();
        assertThat(uncommented.notices()).isEmpty();
        assertThat(uncommented.config())
                .usingRecursiveComparison()
                .withEqualsForType(Path::equals, Path.class)
                .ignoringFields("effective")
                .isEqualTo(asItIs.config());
    }

    @Test
    void aMissingFileIsAnError() {
        Path missing = folder.resolve("nope.cfg");

        assertThatThrownBy(() -> ConfigLoader.load(new String[] {missing.toString()}, new Properties()))
                .isInstanceOf(ConfigException.class)
                .hasMessage(missing + ": no such file");
    }

    @Test
    void aSecondArgumentIsAnError() {
        assertThatThrownBy(() -> ConfigLoader.load(new String[] {"a", "b"}, new Properties()))
                .isInstanceOf(ConfigException.class);
    }
}
