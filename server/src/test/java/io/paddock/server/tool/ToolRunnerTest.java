package io.paddock.server.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ToolRunnerTest {
    @Test
    void anInvalidSettingInTheServersArgumentFileEndsAToolWithStatusTwo(@TempDir Path directory) throws Exception {
        Path options = Files.writeString(directory.resolve("options"), "-Dzookeeper.clientPort=many");
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "dataDir=" + directory);
        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LogMain.class.getName(),
                "/",
                config.toString());
        java.environment().put("SERVER_JVMFLAGS", "@" + options);

        Process tool = java.redirectErrorStream(true).start();

        assertThat(tool.getInputStream().readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .contains("clientPort", "many");
        assertThat(tool.waitFor()).isEqualTo(2);
    }
}
