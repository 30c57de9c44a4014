package io.paddock.server.ensemble.address;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.HostPort;

/** The host and the two ports at which a server accepts connections from the others. */
public record ServerAddress(String host, int raftPort, int peerPort) {

    /** Returns the address of a member, or of a line. */
    public static ServerAddress of(RaftMember member) {
        return new ServerAddress(member.host(), member.raftPort(), member.peerPort());
    }

    /** Returns the member at this address. */
    public RaftMember applyTo(RaftMember member) {
        return new RaftMember(
                member.id(), host, raftPort, peerPort, member.observer(), member.clientAddress(), member.vote());
    }

    /** Returns the address of the Raft port. */
    public HostPort raft() {
        return new HostPort(host, raftPort);
    }

    /** Returns false for {@code 0.0.0.0}, and for a standalone server, which has no ports. */
    boolean namesAMachine() {
        return raftPort != RaftMember.NO_PORT && !raft().isAnyHost();
    }

    ServerAddress onHostOf(ServerAddress other) {
        return new ServerAddress(other.host, raftPort, peerPort);
    }

    @Override
    public String toString() {
        return raft() + ":" + peerPort;
    }
}
