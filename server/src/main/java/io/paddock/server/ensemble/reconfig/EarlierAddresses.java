package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.admission.Admission.HeardLeader;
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

    /**
     * Compares the log's members with {@code /zookeeper/config}, and with the leader's for the time until it has written
     * that. Each must be as new as the log's, or it could have the address of a server that was removed and added elsewhere.
     *
     * @param inviters the members that a peer has sent unasked, which is all that a server gets if it reaches nobody
     */
    public void find(RaftNode raft, Optional<HeardLeader> leader, LogMembership inviters) {
        if (listed.areBinding() || !raft.isRunning()) {
            return;
        }
        List<RaftMember> applied = raft.membersUpTo(raft.status().appliedIndex());
        try {
            listed.addEarlier(applied, RaftMembers.raft(config.read().ensemble().members()));
            if (leader.isPresent()) {
                compare(raft, leader.get().membership());
                keepAddress(raft, leader.get());
            }
            if (!inviters.isEmpty()) {
                // The inviter may have missed whole terms, and still be the only server that can give this one a
                // majority.
                listed.confirmLines(raft.membersUnchangedSince(inviters.at()), inviters.servers());
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The log of a deposed leader can be longer than this one, and still lack its last membership. */
    private void compare(RaftNode raft, LogMembership reported) throws IOException {
        List<RaftMember> logged = raft.membersUpTo(reported.at().index());
        if (!reported.isEmpty()
                && raft.view(members -> members).last().term() <= reported.at().term()) {
            listed.addEarlier(logged, reported.servers());
        }
    }

    /** A newer report needs the leader's address. That holds for its whole term, whatever the log has got since. */
    private void keepAddress(RaftNode raft, HeardLeader leader) throws IOException {
        LogMembership reported = leader.membership();
        List<RaftMember> logged = raft.members();
        if (raft.term() <= reported.at().term()) {
            listed.addEarlier(
                    logged.stream().filter(member -> member.id() == leader.id()).toList(), reported.servers());
        }
    }
}
