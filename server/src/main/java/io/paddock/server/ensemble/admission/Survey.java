package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The answers of the peers at one moment, without those that are not to be believed. Immutable. */
final class Survey {
    private final AdmissionSettings settings;
    private final ServerReport own;
    private final SortedMap<Integer, ProbeReply> peers = new TreeMap<>();
    private final SortedMap<Integer, ProbeReply> foreign = new TreeMap<>();
    private final SortedMap<Integer, LogPosition> fenced = new TreeMap<>();
    private final Set<Integer> asked;
    private final long clusterId;
    private final LogMembership known;

    Survey(AdmissionSettings settings, ServerReport own, Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {
        this.settings = settings;
        this.own = own;
        asked = new TreeSet<>(unreachable);
        asked.addAll(replies.keySet());
        clusterId = ClusterId.isNamed(own.clusterId()) ? own.clusterId() : prevailingId(replies);
        replies.forEach((peer, reply) -> {
            if (isForeign(peer, reply.report())) {
                foreign.put(peer, reply);
            } else if (reply.report().phase() != Phase.FENCED) {
                peers.put(peer, reply);
            } else {
                fenced.put(peer, reply.report().last());
            }
        });
        known = reports().map(ServerReport::membership).reduce(own.membership(), LogMembership::orNewer);
    }

    /** A server without an ID takes the one that most peers have, because a line may name a server of another ensemble. */
    private long prevailingId(Map<Integer, ProbeReply> replies) {
        Map<Long, Integer> counts = new TreeMap<>();
        Set<Long> replaced = new TreeSet<>();
        for (ProbeReply reply : replies.values()) {
            ServerReport report = reply.report();
            if (ClusterId.isNamed(report.clusterId())
                    && !ClusterId.differ(own.clusterId(), report.clusterId())
                    && !isFoundedApart(settings.self(), own, report)) {
                counts.merge(report.clusterId(), 1, Integer::sum);
                report.branch().ifPresent(branch -> replaced.add(branch.parent()));
            }
        }
        counts.keySet().removeAll(replaced);
        int most = counts.values().stream().reduce(0, Math::max);
        counts.values().removeIf(count -> count < most);
        return counts.size() == 1 ? counts.keySet().iterator().next() : own.clusterId();
    }

    private boolean isForeign(int peer, ServerReport report) {
        return ClusterId.isNamed(report.clusterId())
                ? report.clusterId() != clusterId
                : ClusterId.differ(clusterId, report.clusterId()) || isFoundedApart(peer, report, own);
    }

    /** Only founders get entries before the ID, and they are members. */
    private static boolean isFoundedApart(int server, ServerReport unnamed, ServerReport named) {
        return unnamed.hasLog()
                && unnamed.phase() != Phase.WAITING
                && ClusterId.isFromTheStart(named.clusterId())
                && !named.membership().isEmpty()
                && !named.membership().includes(server);
    }

    int self() {
        return settings.self();
    }

    /** Returns the report of this server. */
    ServerReport own() {
        return own;
    }

    /** Returns the cluster ID of this server, or the one that it would take. */
    long clusterId() {
        return clusterId;
    }

    /** Returns the answers of this ensemble's servers, except fenced ones. */
    SortedMap<Integer, ProbeReply> peers() {
        return peers;
    }

    /** Returns the answers of the servers of other ensembles. */
    SortedMap<Integer, ProbeReply> foreign() {
        return foreign;
    }

    /** Returns whether this peer is fenced, and its log is older than that of another server. */
    boolean isFencedBehind(int peer) {
        return fenced.containsKey(peer)
                && Stream.concat(Stream.of(own), reports())
                        .anyMatch(report -> fenced.get(peer).isBefore(report.last()));
    }

    /** Returns whether this peer is fenced, and its log ends with an entry that the rollback has dropped. */
    boolean isFencedBy(Rollback rollback, int peer) {
        return fenced.containsKey(peer) && rollback.hasLost(fenced.get(peer));
    }

    Stream<ServerReport> reports() {
        return peers.values().stream().map(ProbeReply::report);
    }

    /** Returns the report of a peer that has answered, or of this server. */
    ServerReport report(int server) {
        return server == self() ? own : peers.get(server).report();
    }

    Set<Integer> peersWhere(Predicate<ProbeReply> condition) {
        Set<Integer> found = new TreeSet<>(peers.keySet());
        found.removeIf(peer -> !condition.test(peers.get(peer)));
        return found;
    }

    /** Returns the newest membership in any report, which may be empty. */
    LogMembership known() {
        return known;
    }

    /** Returns the membership that counts: the newest in any report, or the lines if no server knows one. */
    LogMembership membership() {
        return known.isEmpty() ? LogMembership.of(settings.listed(), LogPosition.START) : known;
    }

    /** Returns whether each listed server and each member has answered or has proved unreachable. */
    boolean isComplete() {
        return Stream.concat(settings.listed().stream(), known.servers().stream())
                .allMatch(server -> server.id() == self() || asked.contains(server.id()));
    }

    /** Returns the peers that vouch for everything that they have promised. */
    Set<Integer> witnesses() {
        return peersWhere(reply -> reply.report().phase().isSound() && !reply.isRolledBack());
    }

    /** Returns the highest term of this server and its peers. */
    long term() {
        return reports().mapToLong(ServerReport::term).reduce(own.term(), Math::max);
    }

    /** Returns the witness that leads, unless one of its voters has a later term. */
    Optional<Integer> leader() {
        long term = witnesses().stream()
                .filter(membership()::hasVoter)
                .mapToLong(peer -> report(peer).term())
                .reduce(0, Math::max);
        return witnesses().stream()
                .filter(peer -> report(peer).leads() && report(peer).term() >= term)
                .findFirst();
    }

    /** Returns the highest number that a peer has seen of this server. */
    long highestSeen() {
        return peers.values().stream().mapToLong(ProbeReply::lastSeen).reduce(0, Math::max);
    }
}
