package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Clients that keep so many writes in flight that the servers never catch up. Each server gets many small writes and a few
 * large ones. Owned by one thread.
 */
public final class SaturatingLoad implements AutoCloseable {
    private static final int SMALL_IN_FLIGHT = 1_000;
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_IN_FLIGHT = 2;
    private static final int LARGE_BYTES = 900_000;

    private final List<OfficialClient> clients = new ArrayList<>();
    private final LongAdder acknowledged = new LongAdder();
    private volatile boolean isClosed;

    /** Adds the clients of one server. A {@link Baseline} must have created their znode. */
    public void add(ServerProcess server, int timeoutMs) throws IOException, InterruptedException {
        start(OfficialClient.connect(server.connectString(), timeoutMs), SMALL_IN_FLIGHT, new byte[SMALL_BYTES]);
        start(OfficialClient.connect(server.connectString(), timeoutMs), LARGE_IN_FLIGHT, new byte[LARGE_BYTES]);
    }

    private void start(OfficialClient client, int inFlight, byte[] value) {
        clients.add(client);
        for (int i = 0; i < inFlight; i++) {
            write(client.zookeeper(), value);
        }
    }

    private void write(ZooKeeper client, byte[] value) {
        client.setData(
                TimedWriter.PATH,
                value,
                -1,
                (code, path, none, stat) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        acknowledged.increment();
                    }
                    if (!isClosed && client.getState().isAlive()) {
                        write(client, value);
                    }
                },
                null);
    }

    /** Returns the number of acknowledged writes. */
    public long acknowledged() {
        return acknowledged.sum();
    }

    /** Returns how often a client has lost its connection. */
    public long disconnections() {
        return clients.stream().mapToLong(OfficialClient::disconnections).sum();
    }

    /** Returns whether a session has expired, which ends its writes. */
    public boolean hasLostSession() {
        return clients.stream().anyMatch(OfficialClient::isExpired);
    }

    @Override
    public void close() {
        isClosed = true;
        clients.forEach(OfficialClient::close);
    }
}
