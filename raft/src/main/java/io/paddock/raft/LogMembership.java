package io.paddock.raft;

import io.paddock.quorum.Vote;
import java.util.List;

/**
 * The newest membership in a log, committed or not.
 *
 * @param servers voters and observers by id, including those that a change in progress removes
 * @param quorum the rule for their votes
 * @param at the end of that log. The membership of the newer log is the newer one
 */
public record LogMembership(List<RaftMember> servers, Quorum quorum, LogPosition at) {
    /** The membership of a log without entries. */
    public static final LogMembership NONE = of(List.of(), LogPosition.START);

    /** Copies the list. */
    public LogMembership {
        servers = List.copyOf(servers);
    }

    /** Returns a membership without a change in progress. */
    public static LogMembership of(List<RaftMember> servers, LogPosition at) {
        return new LogMembership(servers, Quorum.ofMembers(servers), at);
    }

    /** Returns whether it has no servers. */
    public boolean isEmpty() {
        return servers.isEmpty();
    }

    /** Returns whether this server is a voter or an observer. */
    public boolean includes(int server) {
        return servers.stream().anyMatch(member -> member.id() == server);
    }

    /** Returns whether this server is a voter. */
    public boolean hasVoter(int server) {
        return quorum.voters().contains(server);
    }

    /** Returns the servers for a membership of their own. Old and new weights do not mix, so a change leaves none. */
    public List<RaftMember> asOneList() {
        return quorum.isChanging()
                ? servers.stream().map(server -> server.withVote(Vote.PLAIN)).toList()
                : servers;
    }

    /** Returns whether the two differ only in their position. */
    public boolean isSameAs(LogMembership other) {
        return servers.equals(other.servers) && quorum.equals(other.quorum);
    }

    /** Returns the newer of the two, or this one. */
    public LogMembership orNewer(LogMembership other) {
        return isEmpty() || (!other.isEmpty() && at.isBefore(other.at)) ? other : this;
    }
}
