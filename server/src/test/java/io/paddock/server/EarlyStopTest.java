package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class EarlyStopTest {

    @TempDir
    private Path folder;

    /** The server waits for the configuration of its log, which is a pipe. */
    @Test
    void aServerThatIsStoppedBeforeItHasALogExitsWithStatusZero() throws Exception {
        Path logging = folder.resolve("log4j2.properties");
        assertThat(new ProcessBuilder("mkfifo", logging.toString()).start().waitFor())
                .isZero();
        Process server = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dlog4j2.configurationFile=" + logging,
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.paddock.server.Main")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile())
                .start();

        try (OutputStream pipe = Files.newOutputStream(logging)) {
            pipe.write('#');
            server.destroy();

            assertThat(server.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(server.exitValue()).isZero();
        } finally {
            server.destroyForcibly();
        }
    }
}
