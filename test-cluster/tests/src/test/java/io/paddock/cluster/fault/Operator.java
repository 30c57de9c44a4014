package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;

import io.paddock.cluster.ensemble.IdentityFile;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/** The steps with which an operator looks at single servers. */
public final class Operator {

    private static final int SESSION_TIMEOUT_MS = 40_000;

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

    /** Transfers the leadership to this server, unless it leads, and returns it. All running servers must serve. */
    public static ServerProcess makeLeader(LocalEnsemble ensemble, int id) throws InterruptedException {
        soon().await("server " + id + " leads, files in " + ensemble.folder(), () -> {
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            if (leader.id() != id) {
                System.out.print(EmbeddedShell.outputOf(
                        leader.connectString(), "--operator", "set", "/zookeeper/paddock/leader", String.valueOf(id)));
            }
            return leader.id() == id;
        });
        for (ServerProcess server : ensemble.servers()) {
            soon().await(
                            server + " serves",
                            () -> !server.isAlive() || server.words().role().isPresent());
        }
        return ensemble.server(id);
    }

    /** Waits until a server has noticed that it has no quorum. */
    static void awaitOutage(ServerProcess server) throws InterruptedException {
        soon().await(server + " does not serve", () -> server.words().role().isEmpty());
    }

    /** Waits until a witness can recognise this copy of a server as old. A server may serve before its observers can. */
    static void awaitWitness(ServerProcess witness, ServerProcess server, Path copy) throws InterruptedException {
        String claim = witness + " has seen a later start of " + server;
        soon().await(claim, () -> IdentityFile.knowsAsOld(witness, server.id(), copy));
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
}
