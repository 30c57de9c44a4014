package io.paddock.cluster.faults.check;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the single requests that a report counts. Needs only acknowledged requests, so others may still be in flight. */
public final class Anomalies {
    private Anomalies() {}

    /** Returns the reads that missed a write which was acknowledged before they were sent. */
    public static List<RegisterOperation> staleReads(List<RegisterOperation> operations) {
        Map<String, NavigableMap<Long, Long>> newestZxids = newestZxids(operations);
        return operations.stream()
                .filter(read -> read.kind() != RegisterOperation.Kind.WRITE && isStale(read, newestZxids))
                .toList();
    }

    /** Returns the longest time from the acknowledgement of a write until a client sent a read that missed it. */
    public static Duration greatestStaleAge(List<RegisterOperation> operations) {
        Map<String, NavigableMap<Long, Long>> newestZxids = newestZxids(operations);
        long greatest = 0;
        for (RegisterOperation read : staleReads(operations)) {
            for (Seen seen : read.seen()) {
                greatest = newestZxids
                        .getOrDefault(seen.path(), Collections.emptyNavigableMap())
                        .headMap(read.calledNanos(), false)
                        .descendingMap()
                        .entrySet()
                        .stream()
                        .takeWhile(write -> write.getValue() > seen.zxid())
                        .mapToLong(write -> read.calledNanos() - write.getKey())
                        .reduce(greatest, Math::max);
            }
        }
        return Duration.ofNanos(greatest);
    }

    /** Returns for each path the highest acknowledged zxid, by the time from which it was the highest. */
    private static Map<String, NavigableMap<Long, Long>> newestZxids(List<RegisterOperation> operations) {
        Map<String, NavigableMap<Long, Long>> newestZxids = new HashMap<>();
        for (RegisterOperation write : writes(operations)) {
            for (Seen seen : write.seen()) {
                NavigableMap<Long, Long> byTime = newestZxids.computeIfAbsent(seen.path(), path -> new TreeMap<>());
                if (byTime.isEmpty() || byTime.lastEntry().getValue() < seen.zxid()) {
                    byTime.put(write.answeredNanos(), seen.zxid());
                }
            }
        }
        return newestZxids;
    }

    private static boolean isStale(RegisterOperation read, Map<String, NavigableMap<Long, Long>> newestZxids) {
        return read.seen().stream()
                .anyMatch(seen -> Optional.ofNullable(newestZxids.get(seen.path()))
                        .map(byTime -> byTime.lowerEntry(read.calledNanos()))
                        .filter(known -> known.getValue() > seen.zxid())
                        .isPresent());
    }

    /** Returns the acknowledged writes after which a later transaction produced the same version or a lower one. */
    public static List<RegisterOperation> lostWrites(List<RegisterOperation> operations) {
        List<Seen> states = Timeline.of(List.of(), operations).all();
        Map<String, Integer> lowestLater = new HashMap<>();
        Set<Seen> undone = new HashSet<>();
        for (int i = states.size() - 1; i >= 0; i--) {
            Seen state = states.get(i);
            if (state.version() >= lowestLater.getOrDefault(state.path(), Integer.MAX_VALUE)) {
                undone.add(state);
            }
            lowestLater.merge(state.path(), state.version(), Math::min);
        }
        return writes(operations).stream()
                .filter(write -> write.seen().stream().anyMatch(undone::contains))
                .toList();
    }

    /** Returns the acknowledged writes, in the order of their replies. */
    public static List<RegisterOperation> writes(List<RegisterOperation> operations) {
        return operations.stream()
                .filter(each -> each.kind() == RegisterOperation.Kind.WRITE && each.isAcknowledged())
                .sorted(Comparator.comparingLong(RegisterOperation::answeredNanos))
                .toList();
    }
}
