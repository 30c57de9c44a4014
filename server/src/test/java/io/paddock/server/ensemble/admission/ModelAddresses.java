package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.ClientPorts;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ModelWorld.Sabotage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Runs the real {@link AddressTable} in the model, as {@code PeerSearch} and {@code MemberMoves} do, and checks its result.
 * Unless a scenario draws moves, servers reach each other by their ids, which keeps the other searches small.
 */
record ModelAddresses(ModelWorld world) {
    /** Returns the table of a server that starts. */
    Optional<AddressTable> atStart(ModelServer server) {
        AdmissionSettings settings = server.settings;
        return settings.listed().stream()
                .filter(line -> world.shared.drawsMoves && line.id() == server.id)
                .map(line -> new AddressTable.OwnLine(
                        server.id, ServerAddress.of(line), ClientPorts.NONE, !settings.has(Option.RECONFIG)))
                .map(own -> AddressTable.of(own, settings.listed()))
                .findFirst();
    }

    private void change(int id, UnaryOperator<AddressTable> change) {
        Optional<AddressTable> changed = world.server(id).addresses.map(change);
        if (!changed.equals(world.server(id).addresses)) {
            world.edit(id, next -> next.addresses = changed);
        }
    }

    void locate(int id, LogMembership newest, List<RaftMember> further) {
        if (world.shared.sabotage != Sabotage.FOLLOW_LINES) {
            change(id, table -> table.withLog(newest, further));
        }
    }

    /** The table only compares incarnations, so one for each address of a server is enough. */
    private long confirmed(ModelServer asker, int id) {
        ModelServer peer = world.server(id);
        long start = asker.state.record().counters().starts().getOrDefault(id, 0L);
        return id == asker.id || start == peer.stored.counters().incarnation() ? peer.generation() : 0;
    }

    /** Searches for a peer, and returns whether it has answered. */
    boolean find(int id, int peerId, boolean isReachable) {
        ModelServer peer = world.server(peerId);
        if (world.server(id).addresses.isEmpty()) {
            return isReachable;
        }
        long confirmed = confirmed(world.server(id), peerId);
        List<ServerAddress> asked = world.server(id).addresses.get().toAsk(peerId, confirmed);
        Oracle.require(asked.stream().noneMatch(world.shared.original::contains), 4, "a copy connects to its original");
        boolean isFound = isReachable && asked.contains(peer.address());
        Map<ServerAddress, Long> answers = isFound ? Map.of(peer.address(), peer.generation()) : Map.of();
        change(id, table -> table.answered(peerId, asked, answers, confirmed));
        if (isFound && !Set.of(Sabotage.NEVER_ANNOUNCE, Sabotage.FOLLOW_LINES).contains(world.shared.sabotage)) {
            tell(id, peerId);
            tell(peerId, id);
        }
        return isFound;
    }

    private void tell(int from, int to) {
        ModelServer sender = world.server(from);
        change(to, table -> table.hearing(from, sender.addresses.orElseThrow().announcement(sender.generation())));
    }

    /** Returns whether a server connects to the address that another one has. */
    static boolean leadsTo(ModelServer from, ModelServer to) {
        return from.addresses.isEmpty() || from.addresses.get().route(to.id).equals(Optional.of(to.address()));
    }

    /** Returns the members with the addresses that this leader wants in the log. */
    List<RaftMember> wanted(ModelServer leader) {
        return leader.membership().servers().stream()
                .map(member -> leader.addresses
                        .map(table -> table.located(member, confirmed(leader, member.id())))
                        .orElse(member))
                .toList();
    }

    /** Returns whether the running members can learn of each other, because one of each pair that is needed knows the other. */
    boolean areConnected(Set<Integer> running) {
        if (!world.shared.drawsMoves) {
            return true;
        }
        Set<Integer> reached = new TreeSet<>(running.stream().limit(1).toList());
        for (int round = 0; round < running.size(); round++) {
            reached.addAll(world.where(server -> running.contains(server.id)
                    && reached.stream()
                            .map(world::server)
                            .anyMatch(other -> knows(server, other) || knows(other, server))));
        }
        return reached.size() == running.size()
                && running.stream().map(world::server).allMatch(server -> isNamed(server, running));
    }

    /** A server with {@code 0.0.0.0} in its line cannot tell the others its host. */
    private boolean isNamed(ModelServer server, Set<Integer> running) {
        return has(server.settings.listed(), server)
                || running.stream().anyMatch(other -> other != server.id && knows(world.server(other), server));
    }

    private static boolean knows(ModelServer server, ModelServer other) {
        List<RaftMember> lines = server.settings.listed();
        List<RaftMember> logged = server.logMembership().servers();
        boolean isFileOfLog = lines.stream()
                .anyMatch(line -> !ServerAddress.of(line).raft().isAnyHost()
                        && logged.stream().anyMatch(line::isAtSameAddressesAs));
        // A leader needs no incoming connection, so serving with it does not reveal its host.
        boolean hasFound = server.addresses.orElseThrow().candidates(other.id).contains(other.address());
        return (server.serves() && other.serves() && hasFound)
                || has(lines, other)
                || ((isFileOfLog || server.serves()) && has(logged, other));
    }

    private static boolean has(List<RaftMember> servers, ModelServer wanted) {
        return servers.stream().map(ServerAddress::of).anyMatch(wanted.address()::equals);
    }

    /** Returns whether a running voter has moved without all others, and would be a quorum with those that are down. */
    boolean mayHaveHiddenOriginal() {
        return world.shared.drawsMoves
                && world.servers().stream()
                        .filter(server ->
                                server.isUp() && server.logMembership().hasVoter(server.id))
                        .filter(ModelAddresses::hasLeftOthers)
                        .anyMatch(moved -> moved.logMembership()
                                .quorum()
                                .isMetBy(world.where(server -> server.id == moved.id || !server.isUp())));
    }

    /** Returns whether a voter has moved without all others, and one that could count its original is down. */
    boolean waitsForVoter(ModelServer server) {
        Set<Integer> voters = server.logMembership().quorum().voters();
        return world.shared.drawsMoves
                && voters.contains(server.id)
                && hasLeftOthers(server)
                && !world.where(ModelServer::isUp).containsAll(voters);
    }

    private static boolean hasLeftOthers(ModelServer server) {
        List<RaftMember> logged = server.logMembership().servers();
        return !has(logged, server)
                && server.settings.listed().stream()
                        .anyMatch(line -> logged.stream().anyMatch(line::isAtSameAddressesAs));
    }

    /** Checks the membership of an ensemble that has come to rest. */
    void checkLogged(LogMembership members) {
        Oracle.require(
                !world.shared.drawsMoves
                        || world.servers().stream()
                                .filter(server -> server.serves() && members.includes(server.id))
                                .allMatch(server -> has(members.servers(), server)),
                6,
                "the log lacks the address of a serving member");
    }
}
