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

/**
 * Records a class archive. It starts two servers, sends requests to the first and stops it. On exit, that JVM writes
 * the classes it has loaded to the archive.
 */
final class ClassRecording {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** Writing the archive takes seconds of processor time, of which a busy machine gives little. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(10);

    private static final int TICK_TIME_MS = 500;
    private static final int SESSION_TIMEOUT_MS = 10_000;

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
        Deadline deadline = Deadline.in(TIMEOUT);
        try (RawClient client = RawClient.openSession(server.address(), SESSION_TIMEOUT_MS)) {
            List<Request> requests = List.of(
                    Requests.create(1, "/a", "one", 0),
                    Requests.watchData(2, "/a"),
                    Requests.setData(3, "/a", "two"),
                    Requests.sync(4, "/a"),
                    Requests.exists(5, "/a"),
                    Requests.setAll(6, List.of("/a"), "three"),
                    Requests.delete(7, "/a"),
                    Requests.closeSession(8));
            client.send(requests);
            client.takeReply(requests.get(requests.size() - 1).xid(), deadline);
        }
    }
}
