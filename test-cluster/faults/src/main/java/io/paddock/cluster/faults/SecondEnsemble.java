package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Two servers with the same cluster name as those under test. One has the id of a server under test, and the other has
 * the next free id. Owned by one thread.
 */
final class SecondEnsemble implements AutoCloseable {
    private static final String OWN_ZNODE = "/second";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final LocalEnsemble ensemble;
    private final String host;
    private final int freeId;
    private final List<Integer> ids;

    /** Prepares the files without starting a server. */
    SecondEnsemble(Servers servers, int sharedId) throws IOException {
        freeId = servers.ids().size() + 1;
        ids = List.of(sharedId, freeId);
        host = servers.network().commonAddress();
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, freeId));
    }

    /** Returns when both servers have their cluster ID, and a znode that no other ensemble has. */
    void start() throws IOException, InterruptedException {
        for (int id : ids) {
            Servers.replaceLines(
                    ensemble.server(id), ids.stream().map(this::line).toList());
            ensemble.server(id).start();
        }
        ensemble.awaitServing();
        Deadline deadline = Deadline.in(TIMEOUT);
        deadline.await(
                "the second ensemble creates a znode",
                () -> OneRequest.succeeds(
                                ensemble.server(freeId).address(), Requests.create(1, OWN_ZNODE, "", 0), deadline)
                        || writes(freeId, deadline));
    }

    /** Returns the line by which an operator names one of these servers by mistake. */
    String mistypedLine() {
        return line(freeId);
    }

    private String line(int id) {
        List<Integer> ports = ensemble.peerPorts(id);
        return "server." + id + "=" + host + ":" + ports.get(0) + ":" + ports.get(1);
    }

    /** Fails, and keeps the files, unless both servers still serve their own tree. */
    void check() throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        try {
            for (int id : ids) {
                deadline.await(
                        "the second ensemble serves its own tree, see "
                                + ensemble.server(id).log(),
                        () -> writes(id, deadline));
            }
        } catch (DeadlinePassedException late) {
            ensemble.keepFiles();
            throw late;
        }
    }

    private boolean writes(int id, Deadline deadline) throws InterruptedException {
        return OneRequest.succeeds(ensemble.server(id).address(), Requests.setData(1, OWN_ZNODE, ""), deadline);
    }

    @Override
    public void close() {
        ensemble.close();
    }
}
