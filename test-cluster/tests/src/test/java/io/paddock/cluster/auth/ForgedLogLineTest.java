package io.paddock.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real process with an operator's own configuration of Log4j. */
final class ForgedLogLineTest {
    private static final int TIMEOUT_MS = 30_000;

    @Test
    void textOfClientsNeitherStartsALineNorControlsATerminal(@TempDir Path folder) throws Exception {
        Path logging = Files.writeString(folder.resolve("log4j2.properties"), """
                appender.console.type = Console
                appender.console.name = console
                appender.console.layout.type = PatternLayout
                appender.console.layout.pattern = %level %message%n%throwable
                logger.paddock.name = io.paddock.server
                logger.paddock.level = debug
                rootLogger.level = warn
                rootLogger.appenderRef.console.ref = console
                """);
        int port = FreePorts.next();
        // The agent for JMX starts Log4j before the main method runs.
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .withJvmArgument("-Dlog4j2.configurationFile=" + logging)
                .withJvmArgument("-Dcom.sun.management.jmxremote")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", Integer.toString(port));

        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
                Socket http = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.zookeeper().addAuthInfo("x\nforged line\u001b[2J", "ann:hunter2".getBytes(StandardCharsets.UTF_8));
            // Netty rejects ESC in a URI, but not the control character that stands for "ESC [".
            http.getOutputStream().write("GET /\u009b2J%zz HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
            Path log = ensemble.server(1).log();
            Deadline.in(Duration.ofMinutes(1))
                    .await(
                            "both requests are logged",
                            () -> text(log).contains("forged line") && text(log).contains("invalid hex byte"));

            assertThat(text(log))
                    .contains("x\\nforged line\\u001B[2J", "/\\u009B2J")
                    .doesNotContain("\nforged", "\u001b", "\u009b", "hunter2");
        }
    }

    private static String text(Path log) {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
