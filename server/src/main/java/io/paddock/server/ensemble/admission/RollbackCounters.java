package io.paddock.server.ensemble.admission;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Numbers that only grow, by which servers recognise each other's wiped disks and old copies. A server stores a number
 * before it announces it, so a peer that has seen a higher one proves a loss.
 *
 * @param incarnation the number of this start
 * @param announcedToAll the number for peers that are missing in {@code announced}
 * @param announced the highest number that each peer may have got: an incarnation, or a mark above it
 * @param seen the highest number that each peer has announced here
 * @param starts the highest incarnation that each peer has announced here
 */
public record RollbackCounters(
        long incarnation,
        long announcedToAll,
        Map<Integer, Long> announced,
        Map<Integer, Long> seen,
        Map<Integer, Long> starts) {
    /** The counters of a server that has never started. */
    public static final RollbackCounters NONE = new RollbackCounters(0, 0, Map.of(), Map.of(), Map.of());

    /** An unreachable peer may have seen more marks than those that answer. */
    private static final long MARKS_MARGIN = 1_000_000;

    /** Copies the maps. */
    public RollbackCounters {
        announced = Map.copyOf(announced);
        seen = Map.copyOf(seen);
        starts = Map.copyOf(starts);
    }

    /** Returns the highest number of this server that a peer can have seen if this disk is current. */
    public long announcedTo(int peer) {
        return announced.getOrDefault(peer, announcedToAll);
    }

    /** Returns the highest number of a peer, or 0. */
    public long seenOf(int peer) {
        return seen.getOrDefault(peer, 0L);
    }

    /** Returns the highest number of this server. */
    public long highest() {
        return announced.values().stream().reduce(incarnation, Math::max);
    }

    /** Returns whether a number that a peer has seen of this server belongs to a later start than this one. */
    boolean isBefore(long lastSeen) {
        return highest() < lastSeen;
    }

    /** Returns the counters of the next start. The clock keeps the incarnation growing if the disk is lost. */
    public RollbackCounters restarted(long nowMs) {
        return new RollbackCounters(Math.max(highest() + 1, nowMs), announcedToAll, announced, seen, starts);
    }

    /** Records that a peer has announced a start. */
    public RollbackCounters withStartOf(int peer, long start) {
        return new RollbackCounters(
                incarnation, announcedToAll, announced, raised(seen, peer, start), raised(starts, peer, start));
    }

    /** Records that a peer has announced a mark. */
    public RollbackCounters withMarkOf(int peer, long mark) {
        return new RollbackCounters(incarnation, announcedToAll, announced, raised(seen, peer, mark), starts);
    }

    /** Returns the mark for each peer to which this start was announced. Other peers may know of a later start. */
    public Map<Integer, Long> marks() {
        Map<Integer, Long> marks = new TreeMap<>(announced);
        marks.values().removeIf(mark -> mark <= incarnation);
        return marks;
    }

    /** Raises the marks, so that peers recognise a copy from earlier in this start. */
    public RollbackCounters withRaisedMarks() {
        Map<Integer, Long> marks = new TreeMap<>(announced);
        marks.replaceAll((peer, mark) -> mark >= incarnation ? mark + 1 : mark);
        return new RollbackCounters(incarnation, announcedToAll, marks, seen, starts);
    }

    RollbackCounters announcingTo(int peer) {
        return new RollbackCounters(incarnation, announcedToAll, raised(announced, peer, incarnation), seen, starts);
    }

    /** Accepts everything that peers remember of earlier starts. */
    RollbackCounters above(long highestSeen) {
        long next = highestSeen < incarnation ? highest() : Math.max(highest(), highestSeen + MARKS_MARGIN);
        return new RollbackCounters(next, next, Map.of(), seen, starts);
    }

    RollbackCounters forgetting(Collection<Integer> peers) {
        Map<Integer, Long> fewerSeen = new TreeMap<>(seen);
        Map<Integer, Long> fewerStarts = new TreeMap<>(starts);
        fewerSeen.keySet().removeAll(peers);
        fewerStarts.keySet().removeAll(peers);
        return new RollbackCounters(incarnation, announcedToAll, announced, fewerSeen, fewerStarts);
    }

    private static Map<Integer, Long> raised(Map<Integer, Long> numbers, int peer, long number) {
        Map<Integer, Long> raised = new TreeMap<>(numbers);
        raised.merge(peer, number, Math::max);
        return raised;
    }
}
