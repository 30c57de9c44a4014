package io.paddock.server.ensemble.peer;

import io.paddock.quorum.Voters;
import io.paddock.raft.HostAddresses;
import io.paddock.raft.MovedAddresses;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import io.paddock.raft.RaftMember;
import java.util.Map;
import java.util.Optional;

/**
 * How a server speaks with the others.
 *
 * @param serverId its own id
 * @param cluster the name of its ensemble
 * @param bindHost where to listen, empty for all addresses
 * @param port where to listen, 0 for nowhere: there is nobody else
 * @param others where the others are, by id, as configured
 * @param voters the voters, as configured; may include this server
 * @param reconfigurable whether clients may change the members: then the replicated addresses count, else those configured
 * @param roster who belongs to the ensemble by this server's configuration, see {@link RaftMember#roster}; empty where clients change the members
 * @param frameBytesMax the longest message
 * @param silenceMs a connection on which nothing came for so long is given up
 * @param pulseMs a working leader sends something on the connection for writes at least so often
 * @param tls mutual TLS, if any
 * @param proof how servers authenticate in addition to that
 * @param moved addresses that are not as the log has them
 * @param hosts resolves the names of servers
 */
public record PeerSettings(
        int serverId,
        String cluster,
        String bindHost,
        int port,
        Map<Integer, PeerAddress> others,
        Voters voters,
        boolean reconfigurable,
        String roster,
        int frameBytesMax,
        long silenceMs,
        long pulseMs,

        Optional<PeerTls> tls,
        PeerAuthentication proof,
        MovedAddresses moved,
        HostAddresses hosts) {

    /** The default for the longest message. */
    public static final int FRAME_BYTES_MAX = 64 << 20;

    public PeerSettings {
        others = Map.copyOf(others);

        if (others.containsKey(serverId)) {
            throw new IllegalArgumentException("server " + serverId + " is listed as its own peer");
        }
        if (silenceMs < 3) {
            throw new IllegalArgumentException("the silence time-out of " + silenceMs + " ms is too short");
        }
    }
}
