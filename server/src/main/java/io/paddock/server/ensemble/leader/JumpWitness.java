package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.ControlRecord;
import io.paddock.command.Setback;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Stands in for the steady time while the ensemble writes format 8. Each server that sees the clock jump says so in a
 * {@link ControlRecord.ClockDoubt}, whichever release leads. TTLs then count from that moment, and the past rejects
 * earlier times. Thread-safe.
 */
final class JumpWitness {
    /** If this process pauses for longer between its two clocks, the reading shows nothing. */
    private static final long READING_MS_MAX = 100;

    private final LongSupplier clockMs;
    private final LongSupplier monotonicMs;
    private final Supplier<ClusterMetadata> metadata;

    /** The clock minus the monotonic clock, at the last look. */
    @GuardedBy("this")
    private OptionalLong offsetMs = OptionalLong.empty();

    /** The value that the log must reach. */
    @GuardedBy("this")
    private long doubtMs;

    /** All that has made times doubtful, and when this server has noticed its last change. */
    @GuardedBy("this")
    private List<?> causes = List.of();

    @GuardedBy("this")
    private long settledMs;

    /** @param clockMs the ensemble's wall clock */
    JumpWitness(LongSupplier clockMs, LongSupplier monotonicMs, Supplier<ClusterMetadata> metadata) {
        this.clockMs = clockMs;
        this.monotonicMs = monotonicMs;
        this.metadata = metadata;
    }

    /** Compares the clock with the monotonic one. */
    synchronized void look() {
        long beforeMs = monotonicMs.getAsLong();
        long nowMs = clockMs.getAsLong();
        if (monotonicMs.getAsLong() - beforeMs > READING_MS_MAX) {
            return;
        }
        long expectedMs = beforeMs + offsetMs.orElse(nowMs - beforeMs);
        if (Math.abs(nowMs - expectedMs) > Setback.IGNORED_MS) {
            doubt(Math.max(nowMs, expectedMs));
        }
        offsetMs = OptionalLong.of(nowMs - beforeMs);
    }

    /** Notes that the times up to this one may be wrong. */
    synchronized void doubt(long untilMs) {
        doubtMs = Math.max(untilMs, Math.max(doubtMs, metadata.get().clockDoubtMs()) + 1);
    }

    /** Returns the record that the log still lacks, if any. */
    synchronized Optional<ControlRecord> unrecorded() {
        return doubtMs > metadata.get().clockDoubtMs()
                ? Optional.of(new ControlRecord.ClockDoubt(doubtMs))
                : Optional.empty();
    }

    /** Returns how long ago a time in the log was, at least. */
    synchronized long ageMs(long timeMs, long nowMs) {
        ClusterMetadata known = metadata.get();
        long doubtfulMs = Math.max(doubtMs, known.doubtfulUntilMs());
        // A backup brings the times of another clock.
        List<?> current = List.of(doubtMs, known.clockDoubtMs(), known.setback(), known.lastRestore());
        if (!current.equals(causes)) {
            causes = current;
            settledMs = monotonicMs.getAsLong();
        }
        long witnessedMs = monotonicMs.getAsLong() - settledMs;
        if (timeMs > nowMs + Setback.IGNORED_MS) {
            return witnessedMs;
        }
        return Math.max(nowMs - Math.max(timeMs, doubtfulMs), Math.min(witnessedMs, nowMs - timeMs));
    }
}
