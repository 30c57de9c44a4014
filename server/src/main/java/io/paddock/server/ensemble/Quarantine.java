package io.paddock.server.ensemble;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.replica.ConnectedClients;
import io.paddock.server.ensemble.replica.Replica;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this server out of service when its state is wrong: it leaves Raft, serves no client, and refuses to start again with this data. The process
 * goes on, so that operators can read its metrics and other servers its digests.
 */
public final class Quarantine {

    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

    private final DataDirectory data;
    private final RaftNode raft;
    private final Replica replica;
    private final ConnectedClients connections;
    private final FatalHandler fatal;
    private volatile boolean isActive;

    /** Creates a quarantine that is not active. */
    public Quarantine(DataDirectory data, Replication replication, ConnectedClients connections, FatalHandler fatal) {
        this.data = data;
        this.raft = replication.raft();
        this.replica = replication.replica();
        this.connections = connections;
        this.fatal = fatal;
    }

    /** Whether this server is out of service. Any thread. */
    public boolean isActive() {
        return isActive;
    }

    /** Takes this server out of service. Returns when Raft has stopped, after a few seconds at most. */
    public void begin(String reason) {
        isActive = true;
        try {
            data.condemn(reason);
            raft.close();
        } catch (IOException failed) {
            fatal.halt(reason, failed);
        }
        // Raft does not report its own end.
        replica.leadershipLost();
        replica.leaderChanged(OptionalInt.empty(), raft.term());
        connections.sendAllAway(reason);
        LOG.error("this server is out of service: {}. {}", reason, DataDirectory.REPLACE_DATA);
    }
}
