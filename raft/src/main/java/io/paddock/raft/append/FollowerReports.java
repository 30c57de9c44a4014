package io.paddock.raft.append;

import io.paddock.raft.Quorum;
import io.paddock.raft.transport.FollowerNote;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The round trips and notes of the followers that answer this leader, from their last heartbeats. Thread-safe. */
public final class FollowerReports {

    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
    private final Confirmations confirmations = new Confirmations();
    private final ReadRounds readRounds = new ReadRounds();
    private final AtomicLong failedReads = new AtomicLong();
    private volatile long majorityRoundTripNanos;

    record Report(long roundTripNanos, FollowerNote note) {}

    void put(int follower, Report report, int leader, Quorum quorum) {
        reports.put(follower, report);
        long nearness = quorum.highestReached(voter -> voter == leader ? 0 : nearness(voter));
        majorityRoundTripNanos = nearness == Long.MIN_VALUE ? 0 : -nearness;
    }

    /** Returns the negated round trip, so that a higher value is better. */
    private long nearness(int follower) {
        Report report = reports.get(follower);
        return report == null ? Long.MIN_VALUE : -report.roundTripNanos();
    }

    /** Called when a follower does not answer, or is no longer served. */
    void remove(int follower) {
        reports.remove(follower);
        if (reports.isEmpty()) {
            majorityRoundTripNanos = 0;
        }
    }

    /** Returns the round trip to the nearest majority, or 0 if it is unknown. */
    public long majorityRoundTripNanos() {
        return majorityRoundTripNanos;
    }

    /** Returns the round trip that a write through this follower waits for. */
    long roundTripNanosOf(int follower) {
        Report report = reports.get(follower);
        return Math.max(majorityRoundTripNanos, report == null ? 0 : report.roundTripNanos());
    }

    /** Returns when the followers have last accepted this leader. */
    public Confirmations confirmations() {
        return confirmations;
    }

    /** Returns the follower's last note. */
    public FollowerNote noteOf(int follower) {
        Report report = reports.get(follower);
        return report == null ? FollowerNote.NONE : report.note();
    }

    /** Returns the reads that wait until the followers have accepted this leader again. */
    public ReadRounds readRounds() {
        return readRounds;
    }

    void readFailed() {
        failedReads.incrementAndGet();
    }

    /** Returns how often this server could not read the entries that a follower needs. */
    public long failedReads() {
        return failedReads.get();
    }
}
