package io.paddock.server.ensemble.address;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.address.Announcement.Sighting;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that one start of a server knows about addresses. Immutable, and never stored.
 *
 * <p>Any source of an address can be outdated: a file may be older than a {@code reconfig}, and the log older than a move.
 * So the log, the lines and the peers' announcements only give addresses to try. The answers decide where a peer is, and
 * the leader writes the result to the log.
 *
 * <p>Two servers can answer with one id, if somebody has copied a data directory. The member is then the start that this
 * server has confirmed, and no other start gets its address into the log.
 *
 * @param own the line of this server
 * @param lines the {@code server.N} lines, by id
 * @param logged the addresses in the newest known membership
 * @param further those of other servers that admission probes
 * @param isInPlace whether a line or an answer has agreed with the log during this start, see {@link #isElsewhere}
 * @param heard the last announcement of each peer
 * @param found the result of the last search for each peer
 */
public record AddressTable(
        OwnLine own,
        Map<Integer, ServerAddress> lines,
        Map<Integer, ServerAddress> logged,
        Map<Integer, ServerAddress> further,
        boolean isInPlace,
        Map<Integer, Announcement> heard,
        Map<Integer, Found> found) {

    /**
     * The facts that stay the same during a start.
     *
     * @param prefersLines whether the files determine the members, because {@code reconfigEnabled} is not set
     */
    public record OwnLine(int id, ServerAddress address, ClientPorts clientPorts, boolean prefersLines) {}

    /**
     * The result of a search.
     *
     * @param tried the addresses that were asked
     * @param incarnation the start that has answered last, or 0
     * @param answering where that start has answered
     * @param isSilent whether the last probe had no answer
     */
    public record Found(Set<ServerAddress> tried, long incarnation, List<ServerAddress> answering, boolean isSilent) {
        private static final Found NOTHING = new Found(Set.of(), 0, List.of(), true);
    }

    /** Returns the table of a server that knows only its lines. */
    public static AddressTable of(OwnLine own, List<RaftMember> lines) {
        return new AddressTable(own, byId(lines), Map.of(), Map.of(), false, Map.of(), Map.of());
    }

    private static Map<Integer, ServerAddress> byId(List<RaftMember> servers) {
        Map<Integer, ServerAddress> byId = new TreeMap<>();
        servers.forEach(server -> byId.putIfAbsent(server.id(), ServerAddress.of(server)));
        return byId;
    }

    /** Returns the table after the file has changed. */
    public AddressTable withLines(List<RaftMember> changed) {
        return new AddressTable(own, byId(changed), logged, further, isInPlace, heard, found);
    }

    /** Returns the table with the newest known membership, and with other servers that are to be probed. */
    public AddressTable withLog(LogMembership newest, List<RaftMember> others) {
        // Before the first entry, the membership is only a copy of somebody's lines.
        Map<Integer, ServerAddress> members = newest.at().equals(LogPosition.START) ? Map.of() : byId(newest.servers());
        Map<Integer, Found> kept = new HashMap<>(found);
        if (!logged.isEmpty()) {
            // A removed server may still run, while another one is added with its id.
            members.forEach((id, address) -> {
                if (!logged.containsKey(id) && !foundOf(id).answering().contains(address)) {
                    kept.remove(id);
                }
            });
        }
        List<RaftMember> known =
                Stream.concat(newest.servers().stream(), others.stream()).toList();
        return new AddressTable(own, lines, members, byId(known), isInPlace, heard, kept).notingAgreement();
    }

    /** Returns the table with the latest announcement of a peer. */
    public AddressTable hearing(int peer, Announcement announcement) {
        return new AddressTable(own, lines, logged, further, isInPlace, with(heard, peer, announcement), found);
    }

    /**
     * Returns the table after a probe.
     *
     * @param asked the result of {@link #toAsk}
     * @param answers the incarnation at each address where a server with this id and of this ensemble has answered
     * @param confirmed the last start of the peer that this server has confirmed, or 0
     */
    public AddressTable answered(
            int peer, List<ServerAddress> asked, Map<ServerAddress, Long> answers, long confirmed) {
        Found before = foundOf(peer);
        Optional<Long> member = asked.stream()
                .filter(answers::containsKey)
                .map(answers::get)
                .min(Comparator.comparing(start -> start != confirmed));
        Found after;
        if (member.isEmpty()) {
            after = new Found(Set.copyOf(candidates(peer)), before.incarnation(), before.answering(), true);
        } else if (asked.size() == 1 && member.get() == before.incarnation() && isSettled(peer, confirmed)) {
            after = before;
        } else {
            List<ServerAddress> answering = asked.stream()
                    .filter(address -> member.get().equals(answers.get(address)))
                    .toList();
            after = new Found(Set.copyOf(asked), member.get(), answering, false);
        }
        return new AddressTable(own, lines, logged, further, isInPlace, heard, with(found, peer, after))
                .notingAgreement();
    }

    private static <V> Map<Integer, V> with(Map<Integer, V> map, int id, V value) {
        Map<Integer, V> changed = new TreeMap<>(map);
        changed.put(id, value);
        return changed;
    }

    private AddressTable notingAgreement() {
        boolean agrees = isInPlace
                || logged.entrySet().stream()
                        .filter(member -> member.getValue().namesAMachine())
                        .anyMatch(member -> member.getValue().equals(lines.get(member.getKey()))
                                || foundOf(member.getKey()).answering().contains(member.getValue()));
        return new AddressTable(own, lines, logged, further, agrees, heard, found);
    }

    /**
     * Returns whether a member's line replaces its address in the log. If nothing agrees with the log, the whole ensemble has
     * moved or was copied. Its original may still run at the log's addresses, with the same cluster ID, so this server must
     * not try them.
     */
    private boolean isElsewhere(int server) {
        return !isInPlace
                && logged.containsKey(server)
                && lineOf(server).filter(ServerAddress::namesAMachine).isPresent();
    }

    /**
     * Returns whether this server has left the address in its own log while others have stayed. It may then be a copy, and
     * its original may serve with them. A line with a private address is no move, which shows once a peer has reached this
     * start at another one.
     */
    public boolean hasMoved(LogMembership ownLog, long incarnation) {
        Map<Integer, ServerAddress> before = byId(ownLog.servers());
        before.values().removeIf(address -> !address.namesAMachine());
        ServerAddress left = before.remove(own.id());
        return left != null
                && !isOwn(left)
                && sightingsHere(incarnation).allMatch(this::isOwn)
                && before.entrySet().stream().anyMatch(peer -> hasStayed(peer.getKey(), peer.getValue()));
    }

    private boolean isOwn(ServerAddress address) {
        return address.equals(
                own.address().namesAMachine() ? own.address() : own.address().onHostOf(address));
    }

    private boolean hasStayed(int peer, ServerAddress address) {
        return address.equals(lines.get(peer))
                || foundOf(peer).answering().contains(address)
                || (heard.containsKey(peer) && address.equals(heard.get(peer).own()));
    }

    private Optional<ServerAddress> lineOf(int server) {
        return Optional.ofNullable(lines.get(server));
    }

    private Found foundOf(int peer) {
        return found.getOrDefault(peer, Found.NOTHING);
    }

    /** Returns the addresses at which a peer may be. If it answers at several, this server uses the first. */
    public List<ServerAddress> candidates(int peer) {
        List<ServerAddress> configured = configured(peer);
        Stream<ServerAddress> sighted = heard.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .flatMap(sender ->
                        Stream.ofNullable(sender.getValue().sightings().get(peer)))
                .map(Sighting::address);
        Stream<ServerAddress> announced = Stream.ofNullable(heard.get(peer))
                .map(Announcement::own)
                .flatMap(address -> address.namesAMachine()
                        ? Stream.of(address)
                        : configured.stream().map(address::onHostOf));
        List<ServerAddress> usable = Stream.of(
                        configured.stream(), announced, sighted, foundOf(peer).answering().stream())
                .flatMap(addresses -> addresses)
                .filter(address -> address.namesAMachine() && !address.equals(own.address()))
                .distinct()
                .toList();
        // A wrong line is still tried, so that the failure names it.
        return usable.isEmpty() ? configured.stream().limit(1).toList() : usable;
    }

    private List<ServerAddress> configured(int peer) {
        Optional<ServerAddress> line = lineOf(peer);
        Optional<ServerAddress> ofLog = Optional.ofNullable(further.get(peer)).filter(_ -> !isElsewhere(peer));
        boolean isLineFirst = own.prefersLines() || !logged.containsKey(peer);
        return (isLineFirst ? Stream.of(line, ofLog) : Stream.of(ofLog, line))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the addresses for the next probe: only the one in use, while the confirmed start answers there. */
    public List<ServerAddress> toAsk(int peer, long confirmed) {
        return isSettled(peer, confirmed) ? route(peer).stream().toList() : candidates(peer);
    }

    private boolean isSettled(int peer, long confirmed) {
        return !foundOf(peer).isSilent() && foundOf(peer).incarnation() == confirmed && !needsSearch(peer);
    }

    /** Returns whether a peer has several possible addresses, and one of them has not been tried. */
    public boolean needsSearch(int peer) {
        List<ServerAddress> candidates = candidates(peer);
        return candidates.size() > 1 && !foundOf(peer).tried().containsAll(candidates);
    }

    /** Returns the address at which this server connects to a peer. */
    public Optional<ServerAddress> route(int peer) {
        List<ServerAddress> candidates = candidates(peer);
        return candidates.stream()
                .filter(foundOf(peer).answering()::contains)
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    /** Returns what this start of the server tells its peers. */
    public Announcement announcement(long incarnation) {
        Map<Integer, Sighting> sightings = new TreeMap<>();
        found.forEach((peer, result) -> verified(peer)
                .filter(_ -> !result.isSilent())
                .ifPresent(address -> sightings.put(peer, new Sighting(result.incarnation(), address))));
        sightedHere(incarnation).ifPresent(address -> sightings.put(own.id(), new Sighting(incarnation, address)));
        return new Announcement(incarnation, own.address(), own.clientPorts(), sightings);
    }

    /**
     * Returns the best of the addresses at which a peer has answered. Its own line counts first. Only if a {@code reconfig}
     * may have chosen another name for it, this server's file must agree too.
     */
    private Optional<ServerAddress> verified(int peer) {
        List<ServerAddress> answering = foundOf(peer).answering();
        Optional<ServerAddress> ofLog = Optional.ofNullable(logged.get(peer)).filter(answering::contains);
        Optional<ServerAddress> announced =
                announcementOf(peer, foundOf(peer).incarnation()).map(Announcement::own);
        return announced
                .filter(answering::contains)
                .filter(address -> own.prefersLines() || ofLog.isEmpty() || address.equals(lines.get(peer)))
                .or(() -> ofLog.filter(_ -> announced.isEmpty()))
                .or(() -> route(peer).filter(answering::contains));
    }

    /** A server cannot know how others reach it: its line may have {@code 0.0.0.0}, or an address behind a proxy. */
    private Optional<ServerAddress> sightedHere(long incarnation) {
        return sightingsHere(incarnation)
                .min(Comparator.comparing((ServerAddress address) -> !address.equals(own.address()))
                        .thenComparing(address -> !address.equals(logged.get(own.id()))));
    }

    private Stream<ServerAddress> sightingsHere(long incarnation) {
        return heard.values().stream()
                .flatMap(announcement ->
                        Stream.ofNullable(announcement.sightings().get(own.id())))
                .filter(sighting -> sighting.incarnation() == incarnation)
                .map(Sighting::address);
    }

    private Optional<Announcement> announcementOf(int peer, long incarnation) {
        return Optional.ofNullable(heard.get(peer)).filter(last -> last.incarnation() == incarnation);
    }

    /**
     * Returns a member with the address that belongs in the log.
     *
     * @param start the incarnation of this server if it is the member, or else the last one that it has confirmed
     */
    public RaftMember located(RaftMember member, long start) {
        int id = member.id();
        Optional<ServerAddress> known = id == own.id()
                ? sightedHere(start)
                : verified(id).filter(_ -> foundOf(id).incarnation() == start);
        // One entry replaces all addresses of a copied ensemble, so that no later start finds one of the original.
        return known.or(() -> lineOf(id).filter(_ -> isElsewhere(id)))
                .filter(_ -> member.raftPort() != RaftMember.NO_PORT)
                .map(address -> address.applyTo(member))
                .orElse(member);
    }

    /** Returns the client ports in the own line of this start of a server, if they are known. */
    public ClientPorts clientPortsOf(int server, long start) {
        return server == own.id()
                ? own.clientPorts()
                : announcementOf(server, start).map(Announcement::clientPorts).orElse(ClientPorts.NONE);
    }
}
