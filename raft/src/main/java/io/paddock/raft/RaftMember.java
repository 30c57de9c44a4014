package io.paddock.raft;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server in the replicated configuration.
 *
 * @param id N of server.N
 * @param host its host name or address
 * @param raftPort the first port of server.N; {@link #NO_PORT} if the second is
 * @param peerPort the second port of server.N; {@link #NO_PORT} if the first is
 * @param observer whether it follows without a vote
 * @param clientAddress host:port for clients, empty if unknown; from format 9 on, ;host:port for TLS can follow
 * @param vote its group and weight
 */
public record RaftMember(
        int id, String host, int raftPort, int peerPort, boolean observer, String clientAddress, Vote vote) {

    /** Both ports of a standalone server, which does not listen for other servers. */
    public static final int NO_PORT = 0;

    public RaftMember {
        if (id < 0 || id > 255) {
            throw new IllegalArgumentException("expected a server id from 0 to 255 but got " + id);
        }
        if (observer && vote.hasGroup()) {
            throw new IllegalArgumentException("observer " + id + " has a group");
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException("server " + id + " has no host");
        }
        if (raftPort != NO_PORT || peerPort != NO_PORT) {
            checkPort(id, raftPort);
            checkPort(id, peerPort);
        }
    }

    /** Creates a member without a group. */
    public RaftMember(int id, String host, int raftPort, int peerPort, boolean observer, String clientAddress) {
        this(id, host, raftPort, peerPort, observer, clientAddress, Vote.PLAIN);
    }

    private static void checkPort(int id, int port) {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("server " + id + " has the invalid port " + port);
        }
    }

    /** Returns the ids and votes of the members in a canonical form: {@code 1 2 3:observer}, and then any groups and weights. */
    public static String roster(List<RaftMember> members) {
        Stream<String> servers = members.stream()
                .sorted(Comparator.comparingInt(RaftMember::id))
                .map(member -> member.id() + (member.observer() ? ":observer" : ""));
        return Stream.concat(servers, votes(members).lines().stream()).collect(Collectors.joining(" "));
    }

    /** Returns the members that vote, with their groups and weights. */
    public static Voters votes(List<RaftMember> members) {
        Map<Integer, Vote> votes = new TreeMap<>();
        members.stream().filter(member -> !member.observer()).forEach(member -> votes.put(member.id(), member.vote()));
        return new Voters(votes);
    }

    /** Returns a copy with another group and weight. */
    public RaftMember withVote(Vote other) {
        return new RaftMember(id, host, raftPort, peerPort, observer, clientAddress, other);
    }

    /** Returns a copy with another address for clients. */
    public RaftMember withClientAddress(String other) {
        return new RaftMember(id, host, raftPort, peerPort, observer, other, vote);
    }

    /** Returns the ids of the members that vote. */
    public static Set<Integer> voters(List<RaftMember> members) {
        return members.stream()
                .filter(member -> !member.observer())
                .map(RaftMember::id)
                .collect(Collectors.toSet());
    }

    /** Returns whether {@code other} has the same addresses. */
    public boolean isAtSameAddressesAs(RaftMember other) {
        return host.equals(other.host) && raftPort == other.raftPort && peerPort == other.peerPort;
    }

    // Written by hand, because the JVM generates a record's own methods at run time, which takes about 15 ms.
    @Override
    public String toString() {
        return "server " + id + " at " + host + ", ports " + raftPort + " and " + peerPort
                + (observer ? ", an observer" : "") + (vote.hasGroup() ? ", " + vote : "") + ", clients at "
                + (clientAddress.isEmpty() ? "an unknown address" : clientAddress);
    }
}
