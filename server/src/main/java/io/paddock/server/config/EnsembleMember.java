package io.paddock.server.config;

import io.paddock.quorum.Vote;
import java.util.Arrays;
import java.util.List;

/**
 * A server of the ensemble, as defined by a {@code server.N} line.
 *
 * @param id the N of {@code server.N}
 * @param raftAddress the host and the first port, for Raft
 * @param peerAddress the host and the second port, for other messages between servers
 * @param role whether it votes
 * @param clientAddress the address for clients, or {@link HostPort#NONE} if the line does not contain it
 * @param secureClientAddress the same for clients with TLS, which ZooKeeper 3.10 adds to the line
 * @param vote its group and weight, from the {@link GroupLines}
 */
public record EnsembleMember(
        int id,
        HostPort raftAddress,
        HostPort peerAddress,
        Role role,
        HostPort clientAddress,
        HostPort secureClientAddress,
        Vote vote) {
    /** The lowest id of a server. */
    public static final int ID_MIN = 0;
    /** The highest id of a server. The id is the top byte of session ids, which must not be 255. */
    public static final int ID_MAX = 254;

    private static final String FORM = "expected host:port:port, host:port:port:role, or either with ;port or"
            + " ;host:port after it, where role is participant or observer; a second ;port or ;host:port is for TLS";

    /** Checks the range of the id. */
    public EnsembleMember {
        if (id < ID_MIN || id > ID_MAX) {
            throw new IllegalArgumentException("server id " + id + " is not between " + ID_MIN + " and " + ID_MAX);
        }
    }

    /**
     * Parses the value of a {@code server.N} line from a configuration file or a reconfig.
     *
     * @throws IllegalArgumentException with the reason if the value does not have ZooKeeper's format
     */
    public static EnsembleMember parse(int id, String text) {
        String[] sections = text.trim().split(";", -1);
        if (sections[0].contains("|")) {
            throw new IllegalArgumentException("several addresses for one server are not supported");
        }
        List<String> parts = HostPort.split(sections[0]);
        if (Arrays.stream(sections).skip(3).anyMatch(extra -> !extra.isEmpty())
                || parts.size() < 3
                || parts.size() > 4
                || parts.get(0).isBlank()) {
            throw new IllegalArgumentException(FORM);
        }
        String host = parts.get(0).trim();
        HostPort raft = new HostPort(host, HostPort.port(parts.get(1)));
        HostPort peer = new HostPort(host, HostPort.port(parts.get(2)));
        if (raft.port() == peer.port()) {
            throw new IllegalArgumentException("the two ports of a server must differ");
        }
        Role role = parts.size() < 4
                ? Role.PARTICIPANT
                : Role.named(parts.get(3)).orElseThrow(() -> new IllegalArgumentException(FORM));
        return new EnsembleMember(id, raft, peer, role, client(sections, 1), client(sections, 2), Vote.PLAIN);
    }

    private static HostPort client(String[] sections, int index) {
        if (index >= sections.length || sections[index].isBlank()) {
            return HostPort.NONE;
        }
        List<String> parts = HostPort.split(sections[index].trim());
        if (parts.size() > 2 || parts.get(0).isBlank()) {
            throw new IllegalArgumentException(FORM);
        }
        String host = parts.size() == 2 ? parts.get(0).trim() : HostPort.ANY_HOST;
        return new HostPort(host, HostPort.port(parts.get(parts.size() - 1)));
    }

    /** Returns a copy with the role, group and weight of {@code other}. */
    public EnsembleMember withVoteOf(EnsembleMember other) {
        return new EnsembleMember(
                id, raftAddress, peerAddress, other.role, clientAddress, secureClientAddress, other.vote);
    }

    /** Returns a copy with another group and weight. */
    public EnsembleMember withVote(Vote other) {
        return new EnsembleMember(id, raftAddress, peerAddress, role, clientAddress, secureClientAddress, other);
    }

    /** Returns a copy with another address for clients with TLS. */
    public EnsembleMember withSecureClientAddress(HostPort other) {
        return new EnsembleMember(id, raftAddress, peerAddress, role, clientAddress, other, vote);
    }

    /** Returns whether the line has a plain or a secure client port. */
    public boolean hasClientPort() {
        return !clientAddress.isNone() || !secureClientAddress.isNone();
    }

    /** Returns the value of the {@code server.N} line in ZooKeeper's format. */
    public String text() {
        String server = raftAddress + ":" + peerAddress.port() + ":" + role.text();
        if (!secureClientAddress.isNone()) {
            return server + ";" + (clientAddress.isNone() ? "" : clientAddress) + ";" + secureClientAddress;
        }
        return clientAddress.isNone() ? server : server + ";" + clientAddress;
    }
}
