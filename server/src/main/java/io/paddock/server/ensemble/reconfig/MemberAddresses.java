package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.peer.PeerChannel;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Applies what this server has found out about addresses to the membership and to the lines of {@code /zookeeper/config}.
 *
 * <p>Both a server's own line and a {@code reconfig} can change the client ports in that znode, and the later change must
 * win. So the membership has the client ports that each server has announced last, and only others than those are news.
 * Thread-safe.
 *
 * @param areInLog whether the format allows to change the addresses in the membership
 */
public record MemberAddresses(
        PeerChannel peers, ListedServers listed, PublishedAddresses published, BooleanSupplier areInLog) {

    /** Returns members of the log with their current addresses. */
    List<RaftMember> current(List<RaftMember> members) {
        return (areInLog.getAsBoolean() ? members : published.applyTo(members))
                .stream().map(peers::located).toList();
    }

    /**
     * Returns the line of a member for the znode.
     *
     * @param member one of the {@link #current} ones
     * @param stored its line in the znode
     */
    EnsembleMember line(RaftMember member, Optional<EnsembleMember> stored) {
        Optional<EnsembleMember> unchanged = stored.filter(line -> isAt(line, member));
        Optional<ClientPorts> ofFile = listed.lineOf(member.id())
                .filter(line ->
                        line.hasClientPort() && (listed.areBinding() || (unchanged.isEmpty() && isAt(line, member))))
                .map(ClientPorts::of);
        ClientPorts known = ofFile.or(() -> unchanged.map(ClientPorts::of)).orElseGet(() -> recorded(member));
        ClientPorts announced = peers.clientPortsOf(member.id());
        boolean followsServer = !announced.equals(ClientPorts.NONE)
                && (listed.areBinding() || unchanged.isEmpty() || isNews(announced, member));
        return (followsServer ? announced.withHostsOf(known) : known).applyTo(RaftMembers.written(member));
    }

    private static boolean isAt(EnsembleMember line, RaftMember member) {
        return RaftMembers.raft(line).isAtSameAddressesAs(member);
    }

    private static ClientPorts recorded(RaftMember member) {
        return ClientPorts.decode(member.clientAddress());
    }

    private static boolean isNews(ClientPorts announced, RaftMember member) {
        return !announced.equals(ClientPorts.NONE)
                && !announced.withHostsOf(recorded(member)).equals(recorded(member));
    }

    /** Returns a member as the log should have it. New client ports wait for the znode, because they are no news afterwards. */
    RaftMember forLog(RaftMember logged, Optional<EnsembleMember> stored) {
        RaftMember member = peers.located(logged);
        ClientPorts announced = peers.clientPortsOf(member.id());
        if (!isNews(announced, member) || !stored.equals(Optional.of(line(member, stored)))) {
            return member;
        }
        return member.withClientAddress(announced.encode());
    }
}
