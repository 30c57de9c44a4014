package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * The clients that begin at the sick server. One writes and one only watches; both know all servers. A third stays there, to
 * ask for the health. Owned by one thread.
 */
final class SickClients implements AutoCloseable {
    /** The znode that one of them watches. */
    static final String WATCHED = "/stall-watched";

    private final Stall stall;
    private final StallLimits limits;
    private final TimedWriter writer;
    private final OfficialClient watcher;
    private final OfficialClient staying;
    private final AtomicBoolean hasSeenChange = new AtomicBoolean();

    SickClients(Stall stall, StallLimits limits, List<ServerProcess> servers, int sick)
            throws IOException, InterruptedException, KeeperException {
        this.stall = stall;
        this.limits = limits;
        String all = servers.stream().map(ServerProcess::connectString).collect(Collectors.joining(","));
        int timeoutMs = Math.toIntExact(limits.shortSession().toMillis());
        writer = TimedWriter.of(
                OfficialClient.connect(all, timeoutMs, sick - 1), number -> SoundClients.smallBytes(stall));
        watcher = OfficialClient.connect(all, timeoutMs, sick - 1);
        staying = OfficialClient.connect(servers.get(sick - 1).connectString(), timeoutMs);
        watcher.zookeeper().exists(WATCHED, event -> {
            if (event.getType() == Watcher.Event.EventType.NodeDataChanged) {
                hasSeenChange.set(true);
            }
        });
    }

    /** Begins the writes, unless the ensemble is to be idle. */
    void applyLoad() {
        if (stall.load() != Stall.Load.IDLE) {
            writer.writeContinuously();
        }
    }

    ZooKeeper staying() {
        return staying.zookeeper();
    }

    /**
     * Changes the watched znode through a sound server, and returns a description of each client that is stranded. A client
     * that learns of the end of its session is not.
     */
    List<String> stranded(ZooKeeper sound) throws InterruptedException {
        int count = writer.writeOnce();
        Duration limit = limits.pause().plus(limits.shortSession());
        Deadline deadline = Deadline.in(limit);
        AtomicBoolean isToBeSent = new AtomicBoolean(true);
        while (true) {
            if (isToBeSent.getAndSet(false)) {
                sound.setData(WATCHED, new byte[0], -1, (code, path, none, stat) -> isToBeSent.set(code != 0), null);
            }
            List<String> stranded = new ArrayList<>();
            if (writer.acknowledged() < count && !writer.client().isExpired()) {
                stranded.add("could not write");
            }
            if (!hasSeenChange.get() && !watcher.isExpired()) {
                stranded.add("did not see a change");
            }
            if (stranded.isEmpty() || deadline.hasPassed()) {
                return stranded.stream()
                        .map(what ->
                                "stranded: a client of the sick server " + what + " for " + limit.toMillis() + " ms")
                        .toList();
            }
            Deadline.pause();
        }
    }

    Duration longestPause() {
        return writer.longestPause();
    }

    @Override
    public void close() {
        writer.close();
        watcher.close();
        staying.close();
    }
}
