package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Role;
import io.paddock.server.ensemble.address.ClientPorts;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Converts servers between the configuration and Raft. */
public final class RaftMembers {

    private RaftMembers() {}

    /**
     * Returns the server for Raft.
     *
     * @throws IllegalArgumentException if Raft does not support such a server
     */
    public static RaftMember raft(EnsembleMember member) {
        if (member.raftAddress().port() == RaftMember.NO_PORT) {
            throw new IllegalArgumentException("server " + member.id() + " has the invalid port " + RaftMember.NO_PORT);
        }
        return new RaftMember(
                member.id(),
                member.raftAddress().host(),
                member.raftAddress().port(),
                member.peerAddress().port(),
                member.role() == Role.OBSERVER,
                member.clientAddress().isNone() ? "" : member.clientAddress().toString(),
                member.vote());
    }

    static List<RaftMember> raft(List<EnsembleMember> members) {
        return members.stream().map(RaftMembers::raft).toList();
    }

    /** Returns the server for the configuration. */
    static EnsembleMember written(RaftMember member) {
        ClientPorts clientPorts = ClientPorts.decode(member.clientAddress());
        return new EnsembleMember(
                member.id(),
                new HostPort(member.host(), member.raftPort()),
                new HostPort(member.host(), member.peerPort()),
                member.observer() ? Role.OBSERVER : Role.PARTICIPANT,
                clientPorts.plain(),
                clientPorts.secure(),
                member.vote());
    }

    /** Returns whether both are the same for Raft, which ignores client addresses. */
    static boolean isSame(RaftMember one, RaftMember other) {
        return one.id() == other.id()
                && one.observer() == other.observer()
                && one.vote().equals(other.vote())
                && one.isAtSameAddressesAs(other);
    }

    /** Returns whether two lists, sorted by id, are the same for Raft. */
    static boolean areSame(List<RaftMember> some, List<RaftMember> others) {
        if (some.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < some.size(); i++) {
            if (!isSame(some.get(i), others.get(i))) {
                return false;
            }
        }
        return true;
    }

    static Map<Integer, RaftMember> byId(List<RaftMember> members) {
        return members.stream().collect(Collectors.toMap(RaftMember::id, Function.identity()));
    }
}
