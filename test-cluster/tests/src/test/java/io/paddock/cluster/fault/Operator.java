package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/** The steps with which an operator looks at single servers. */
public final class Operator {

    private static final int SESSION_TIMEOUT_MS = 40_000;

    private static final Pattern PROBLEM = Pattern.compile("(WARNING|CRITICAL)(?!.*The (disk|clock) of server)");

    private Operator() {}

    /** Creates a znode through this server, once it serves. */
    public static void createAt(ServerProcess server, String path, byte[] data) throws Exception {
        server.awaitServing(soon());
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    /** Returns the current data of a znode on this server, once it serves. */
    public static byte[] read(ServerProcess server, String path) throws Exception {
        server.awaitServing(soon());
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().sync("/");
            return client.zookeeper().getData(path, false, null);
        }
    }

    /** Returns everything that the server has logged. */
    public static String logOf(ServerProcess server) {
        try {
            return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Waits until the server logs a text after the first {@code skipped} characters of its log. */
    public static void awaitLog(ServerProcess server, int skipped, String text) throws InterruptedException {
        soon().await(server.log() + " has '" + text + "'", () -> logOf(server).indexOf(text, skipped) >= 0);
    }

    /** Waits until {@code health -p} reports no warning, except those that a busy or full test machine causes. */
    static void awaitHealthy(ServerProcess server) throws IOException, InterruptedException {
        Deadline deadline = soon();
        server.awaitServing(deadline);
        ShellProgram shell = new ShellProgram(server.connectString());
        String report;
        do {
            report = shell.run("health", "-p");
        } while (PROBLEM.matcher(report).find() && !deadline.hasPassed());
        assertThat(report).contains("The ensemble serves clients").doesNotContainPattern(PROBLEM);
    }
}
