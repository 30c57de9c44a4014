package io.paddock.server.ensemble.peer;

import io.paddock.quorum.Voters;
import io.paddock.raft.HostAddresses;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.address.AddressTable;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How a server speaks with the others.
 *
 * @param serverId its own id
 * @param cluster the name of its ensemble
 * @param bindHost where to listen, empty for all addresses
 * @param port where to listen, 0 for nowhere: there is nobody else
 * @param addresses its lines
 * @param voters the voters, as configured; may include this server
 * @param roster who belongs to the ensemble by this server's configuration, see {@link RaftMember#roster}; empty where clients change the members
 * @param frameBytesMax the longest message
 * @param silenceMs a connection on which nothing came for so long is given up
 * @param pulseMs a working leader sends something on the connection for writes at least so often
 * @param tls mutual TLS, if any
 * @param proof how servers authenticate in addition to that
 * @param hosts resolves the names of servers
 */
public record PeerSettings(
        int serverId,
        String cluster,
        String bindHost,
        int port,
        AddressTable addresses,
        Voters voters,
        String roster,
        int frameBytesMax,
        long silenceMs,
        long pulseMs,

        Optional<PeerTls> tls,
        PeerAuthentication proof,
        HostAddresses hosts) {

    /** The default for the longest message. */
    public static final int FRAME_BYTES_MAX = 64 << 20;

    public PeerSettings {
        if (silenceMs < 3) {
            throw new IllegalArgumentException("the silence time-out of " + silenceMs + " ms is too short");
        }
    }

    /** Returns where the other servers are by this one's lines. */
    public Map<Integer, PeerAddress> others() {
        Map<Integer, PeerAddress> others = new TreeMap<>();
        addresses.lines().forEach((id, address) -> others.put(id, PeerAddress.of(address)));
        others.remove(serverId);
        return others;
    }
}
