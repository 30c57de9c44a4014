package io.paddock.server.ensemble.peer;

import io.paddock.quorum.Voters;
import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import io.paddock.server.config.HostPort;
import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.PeerNetwork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The other servers that this one knows, and the current {@link AddressTable}. Changes are guarded by this; the table and
 * the routes are read without a lock.
 */
final class AddressBook {
    private final PeerSettings settings;
    private Voters listedVoters;
    private String roster;
    /** Empty until admission has reported any. */
    private List<RaftMember> members = List.of();

    private volatile AddressTable table;

    /** The routes to the members, and to listed servers that may become members without a client's request. */
    private volatile Map<Integer, PeerAddress> addresses = Map.of();

    private volatile Map<Integer, String> raftAddresses = Map.of();

    AddressBook(PeerSettings settings) {
        this.settings = settings;
        listedVoters = settings.voters();
        roster = settings.roster();
        table = settings.addresses();
        findRoutes();
    }

    /** Replaces the servers of the configuration. */
    synchronized void listedAre(List<RaftMember> lines) {
        listedVoters = RaftMember.votes(lines);
        roster = RaftMember.roster(lines);
        change(known -> known.withLines(lines));
    }

    /** See {@link PeerNetwork#locate}. */
    synchronized void locate(LogMembership newest, List<RaftMember> further) {
        members = newest.servers();
        change(known -> known.withLog(newest, further));
    }

    /** Replaces the table, and returns the new one. */
    synchronized AddressTable change(UnaryOperator<AddressTable> change) {
        table = change.apply(table);
        findRoutes();
        return table;
    }

    private void findRoutes() {
        Set<Integer> ids = new HashSet<>();
        members.forEach(member -> ids.add(member.id()));
        if (members.isEmpty() || table.own().prefersLines()) {
            ids.addAll(table.lines().keySet());
        }
        ids.remove(settings.serverId());
        Map<Integer, PeerAddress> peerPorts = new HashMap<>();
        Map<Integer, String> raftPorts = new HashMap<>();
        for (int id : ids) {
            table.route(id).ifPresent(route -> {
                peerPorts.put(id, PeerAddress.of(route));
                raftPorts.put(id, route.raft().toString());
                settings.hosts().prepare(route.host());
            });
        }
        addresses = Map.copyOf(peerPorts);
        raftAddresses = Map.copyOf(raftPorts);
    }

    AddressTable table() {
        return table;
    }

    /** Returns the addresses of all other servers. */
    Map<Integer, PeerAddress> addresses() {
        return addresses;
    }

    /** Returns the address of a server, also of one that is no member. */
    Optional<PeerAddress> addressOf(int server) {
        return Optional.ofNullable(addresses.get(server))
                .or(() -> table.route(server).map(PeerAddress::of));
    }

    /** Returns the address of a member's Raft port. */
    Optional<String> raftAddressOf(int server) {
        return Optional.ofNullable(raftAddresses.get(server));
    }

    /** Returns all addresses at which a member may run, and none for another server. */
    List<PeerAddress> placesOf(int server) {
        List<ServerAddress> places = addresses.containsKey(server) ? table.candidates(server) : List.of();
        return places.stream().map(PeerAddress::of).toList();
    }

    /** Returns the voters of Raft, or at first those of the configuration. */
    synchronized Voters voters() {
        return members.isEmpty() ? listedVoters : RaftMember.votes(members);
    }

    /** See {@link PeerSettings#roster}. */
    synchronized String roster() {
        return roster;
    }

    /** Returns the host of another server, unless it is unknown or stands for all addresses. */
    Optional<String> hostOf(int server) {
        return Optional.ofNullable(addresses.get(server))
                .map(PeerAddress::host)
                .filter(host -> !new HostPort(host, 0).isAnyHost());
    }
}
