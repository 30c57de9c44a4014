package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Finds the outdated addresses in the log, for a server that has never had them in its lines. Waits for the disk. */
public final class EarlierAddresses {
    private final ListedServers listed;
    private final ConfigNode config;

    /** Creates the finder without reading anything. */
    public EarlierAddresses(ListedServers listed, ConfigNode config) {
        this.listed = listed;
        this.config = config;
    }

    /**
     * Compares the log's members with {@code /zookeeper/config}, and with the leader's for the time until it has written
     * that. Each must be as new as the log's, or it could have the address of a server that was removed and added elsewhere.
     *
     * @param ofLeader the membership that a leader has last reported
     */
    public void find(RaftNode raft, LogMembership ofLeader) {
        if (listed.areBinding() || !raft.isRunning()) {
            return;
        }
        List<RaftMember> applied = raft.membersUpTo(raft.status().appliedIndex());
        try {
            listed.addEarlier(applied, RaftMembers.raft(config.read().ensemble().members()));
            listed.addEarlier(raft.membersUpTo(ofLeader.at().index()), ofLeader.servers());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
