package io.paddock.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A server in the replicated configuration.
 *
 * @param id N of server.N
 * @param host its host name or address
 * @param raftPort the first port of server.N; {@link #NO_PORT} if the second is
 * @param peerPort the second port of server.N; {@link #NO_PORT} if the first is
 * @param observer whether it follows without a vote
 * @param clientAddress host:port for clients, empty if unknown
 */
public record RaftMember(int id, String host, int raftPort, int peerPort, boolean observer, String clientAddress) {

    /** Both ports of a standalone server, which does not listen for other servers. */
    public static final int NO_PORT = 0;

    public RaftMember {
        if (id < 0 || id > 255) {
            throw new IllegalArgumentException("expected a server id from 0 to 255 but got " + id);
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException("server " + id + " has no host");
        }
        if (raftPort != NO_PORT || peerPort != NO_PORT) {
            checkPort(id, raftPort);
            checkPort(id, peerPort);
        }
    }

    private static void checkPort(int id, int port) {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("server " + id + " has the invalid port " + port);
        }
    }

    /** Returns the ids and votes of the members in a canonical form: {@code 1 2 3:observer}. */
    public static String roster(List<RaftMember> members) {
        return members.stream()
                .sorted(Comparator.comparingInt(RaftMember::id))
                .map(member -> member.id() + (member.observer() ? ":observer" : ""))
                .collect(Collectors.joining(" "));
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
                + (observer ? ", an observer" : "") + ", clients at "
                + (clientAddress.isEmpty() ? "an unknown address" : clientAddress);
    }
}
