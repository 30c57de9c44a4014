package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of an ensemble without faults.
 *
 * @param leader the leader
 * @param zxid that of a write in its term
 */
public record Baseline(int leader, long zxid) {
    private static final int SESSION_MS = 30_000;

    /** Waits for a leader that accepts writes, and creates the znodes of the stalls if they are missing. */
    public static Baseline await(List<ServerProcess> servers, Deadline deadline) throws InterruptedException {
        List<Baseline> found = new ArrayList<>();
        deadline.await(
                "a leader accepts a write",
                () -> found.addAll(find(servers, deadline).stream().toList()));
        return found.get(0);
    }

    private static Optional<Baseline> find(List<ServerProcess> servers, Deadline deadline) throws InterruptedException {
        Optional<ServerProcess> leader =
                servers.stream().filter(Baseline::leads).findFirst();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try (RawClient client = RawClient.openSessionOnce(leader.get().address(), SESSION_MS)) {
            client.send(List.of(
                    Requests.create(1, TimedWriter.PATH, "", 0), Requests.create(2, SickClients.WATCHED, "", 0)));
            Received.Reply written = client.call(Requests.setData(3, TimedWriter.PATH, ""), deadline);
            client.call(Requests.closeSession(4), deadline);
            return written.error() == 0 && leads(leader.get())
                    ? Optional.of(new Baseline(leader.get().id(), written.zxid()))
                    : Optional.empty();
        } catch (IOException election) {
            return Optional.empty();
        }
    }

    private static boolean leads(ServerProcess server) {
        return server.words().role().equals(Optional.of("leader"));
    }
}
