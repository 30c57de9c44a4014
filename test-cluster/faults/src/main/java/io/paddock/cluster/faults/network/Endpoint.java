package io.paddock.cluster.faults.network;

import java.net.InetAddress;
import java.util.List;

/**
 * The address and the ports on which one server accepts connections.
 *
 * @param id the server's id, from 1
 * @param address the address on which the server listens
 * @param ports the ports for other servers
 * @param clientPort the port for clients
 */
public record Endpoint(int id, InetAddress address, List<Integer> ports, int clientPort) {
    /** The ports in a {@code server.N} line. */
    public enum Port {
        /** The Raft port, or ZooKeeper's quorum port. */
        FIRST,
        /** The peer port, or ZooKeeper's election port. */
        SECOND
    }

    /** Copies the list. */
    public Endpoint {
        ports = List.copyOf(ports);
    }

    int port(Port which) {
        return ports.get(which == Port.FIRST ? 0 : 1);
    }

    /** Returns the name by which all servers know this one. */
    public String host() {
        return hostOf(id);
    }

    /** Returns the {@link #host} of a server. */
    public static String hostOf(int id) {
        return "zk" + id;
    }

    /** Returns the name that a server has while it is moved. */
    public static String otherHostOf(int id) {
        return "moved-zk" + id;
    }
}
