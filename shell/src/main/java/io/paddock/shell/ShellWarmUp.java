package io.paddock.shell;

import io.paddock.provision.SourceReader;
import io.paddock.shell.command.LocalNames;
import io.paddock.shell.output.StatText;
import io.paddock.shell.program.ChildProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.SetDataResponse;

/**
 * Loads the classes that a single command needs, so that the JVM can archive them and later starts are faster. Connects
 * to a port of its own where nothing answers, so it needs no server.
 */
final class ShellWarmUp {
    private ShellWarmUp() {}

    /** Runs commands without side effects. */
    public static void main(String[] words) throws InterruptedException {
        run("help");
        run("get", "--help");
        run("--output", "json", "version");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String servers = "127.0.0.1:" + silent.getLocalPort();
            run("-s", servers, "--timeout", "200", "--connect-timeout", "100", "get", "-s", "/a");
            run("-s", servers, "--timeout", "200", "--connect-timeout", "100", "health");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        loadAnswers();
        runProgram();
        byte[] yaml = "a: b".getBytes(StandardCharsets.US_ASCII);
        new SourceReader(Map.of(), () -> yaml, SourceReader.Substitution.IN_FILES).read("-", List.of());
        // This call also loads the classes for the standard streams, and exits.
        Shell.main(new String[] {"version"});
    }

    /** Does what {@code lock} does with its program. */
    private static void runProgram() throws InterruptedException {
        LocalNames.host(Map.of());
        try (ChildProcess child = new ChildProcess(0)) {
            child.startWatchdog(WatchdogMain.class);
            child.awaitWatchdog();
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            child.run(List.of("/bin/sh", "-c", ":"), Map.of(), () -> deadline, ChildProcess.Orphans.STOP);
        }
    }

    private static void run(String... words) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        new Shell(Map.of(), new ByteArrayInputStream(new byte[0]), nowhere, nowhere).run(words);
    }

    /** Loads the classes for a server's replies, which the silent port does not need. */
    private static void loadAnswers() {
        List<Object> answers =
                List.of(new GetDataResponse(), new GetChildren2Response(), new SetDataResponse(), new CreateResponse());
        String text = answers + StatText.text(new Stat());
        if (text.isEmpty()) {
            throw new IllegalStateException("expected the answers of a server to print");
        }
    }
}
