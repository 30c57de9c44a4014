package io.paddock.cluster.ensemble;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Records a class archive. It starts two servers, sends requests to the first and stops it. On exit, that JVM writes
 * the classes it has loaded to the archive, and which methods were hot. Later servers compile those at once, instead of
 * interpreting them first.
 */
final class ClassRecording {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** Writing the archive takes seconds of processor time, of which a busy machine gives little. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(10);

    private static final int TICK_TIME_MS = 500;
    private static final int SESSION_TIMEOUT_MS = 10_000;
    /** Enough to make the path of a request hot. More sessions save no further time. */
    private static final int SESSIONS = 10;

    private static final int ROUNDS_PER_SESSION = 8;
    private static final List<IntFunction<Request>> ROUND = List.of(
            xid -> Requests.create(xid, "/a", "one", 0),
            xid -> Requests.watchData(xid, "/a"),
            xid -> Requests.setData(xid, "/a", "two"),
            xid -> Requests.sync(xid, "/a"),
            xid -> Requests.exists(xid, "/a"),
            xid -> Requests.setAll(xid, List.of("/a"), "three"),
            xid -> Requests.delete(xid, "/a"));

    private ClassRecording() {}

    /** Creates the class archive for a kind of server, in this build or in a release. */
    static void record(ServerKind kind, Optional<ReleasedBuild> release, Path archive)
            throws IOException, InterruptedException {
        EnsembleSettings settings = EnsembleSettings.of(kind, 2).withTickTimeMs(TICK_TIME_MS);
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            ensemble.servers().forEach(server -> server.install(release));
            ServerProcess recorded = ensemble.server(1);
            recorded.startWithoutArchive(recordingOptions(archive));
            ensemble.server(2).startWithoutArchive(List.of());
            ensemble.awaitServing();
            serve(recorded);
            if (kind == ServerKind.PADDOCK) {
                moveLeadership(ensemble);
                serve(recorded);
            }
            recorded.stop(WRITE_TIMEOUT);
        }
    }

    /** The machine code of adapters would fit only this CPU, and other machines may share the folder. */
    private static List<String> recordingOptions(Path archive) {
        return List.of("-XX:AOTCacheOutput=" + archive, "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
    }

    /** Makes the other server the leader, so that each server has loaded the classes of both roles. */
    private static void moveLeadership(LocalEnsemble ensemble) throws IOException, InterruptedException {
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        try (RawClient client = RawClient.openSession(leader.address(), SESSION_TIMEOUT_MS)) {
            client.call(Requests.setData(1, "/zookeeper/paddock/leader", ""), Deadline.in(TIMEOUT));
        } catch (IOException lost) {
            // A server that loses the leadership may close its connections before it replies.
        }
        ensemble.awaitLeader(TIMEOUT);
    }

    private static void serve(ServerProcess server) throws IOException, InterruptedException {
        for (int session = 0; session < SESSIONS; session++) {
            server.awaitServing(Deadline.in(TIMEOUT));
            try (RawClient client = RawClient.openSession(server.address(), SESSION_TIMEOUT_MS)) {
                int xid = 0;
                for (int round = 0; round < ROUNDS_PER_SESSION; round++) {
                    for (IntFunction<Request> request : ROUND) {
                        client.call(request.apply(++xid), Deadline.in(TIMEOUT));
                    }
                }
                client.call(Requests.closeSession(++xid), Deadline.in(TIMEOUT));
            } catch (IOException lost) {
                // A change of the leader may close the connection. The other sessions make the same methods hot.
            }
        }
    }
}
