package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Finds the outdated addresses in the log, for a server that has never had them in its lines. Waits for the disk. */
public final class EarlierAddresses {
    private final ListedServers listed;
    private final ConfigNode config;

    /** Creates the finder without reading anything. */
    public EarlierAddresses(ListedServers listed, ConfigNode config) {
        this.listed = listed;
        this.config = config;
    }

    /** Compares the log's members with {@code /zookeeper/config}, unless the lines are always right. */
    public void find(RaftNode raft) {
        if (listed.areBinding() || !raft.isRunning()) {
            return;
        }
        // In this order: an older znode could have the address of a server that was removed and added elsewhere.
        Optional<List<RaftMember>> logged = raft.appliedMembers();
        if (logged.isPresent()) {
            List<RaftMember> published =
                    RaftMembers.raft(config.read().ensemble().members());
            try {
                listed.addEarlier(logged.get(), published);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
