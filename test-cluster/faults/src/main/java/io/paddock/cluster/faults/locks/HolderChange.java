package io.paddock.cluster.faults.locks;

import io.paddock.cluster.faults.locks.Journal.Entry;
import io.paddock.cluster.faults.locks.Journal.Notice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The passing of a lock from a holder that never released it to a waiter.
 *
 * <p>The holder relies on its lock whenever it is connected in the session in which it acquired it. So a warning counts only
 * if no reconnect takes it back.
 *
 * @param holder describes the holder
 * @param margin the time from the holder's last warning until the waiter had the lock; negative after an overlap
 * @param overlap for how long both relied on the lock
 * @param paused for how long the holder's process did not run, from one session timeout before the overlap until its end. An
 *     earlier pause cannot delay the warning, because no timer of a client is that long.
 * @param notices those of the holder, with their milliseconds after the waiter had the lock
 */
public record HolderChange(String holder, Duration margin, Duration overlap, Duration paused, String notices) {
    /** Judges the entries up to {@code endNanos}. Returns nothing if the waiter had no lock by then. */
    public static Optional<HolderChange> find(
            String library, Journal journal, Contender holder, Contender waiter, long endNanos) {
        List<Entry> entries = journal.of(holder).stream()
                .filter(entry -> entry.nanos() <= endNanos)
                .toList();
        List<Span> reliance = reliance(entries, endNanos);
        Optional<Long> acquired = journal.of(waiter).stream()
                .filter(entry -> entry.notice() == Notice.ACQUIRED && entry.nanos() <= endNanos)
                .map(Entry::nanos)
                .findFirst();
        if (acquired.isEmpty() || reliance.isEmpty()) {
            return Optional.empty();
        }
        long nextNanos = acquired.get();
        long warnedNanos = reliance.get(reliance.size() - 1).endNanos();
        Span next = new Span(nextNanos, endNanos);
        Span excusing = new Span(nextNanos - holder.session().toNanos(), warnedNanos);
        return Optional.of(new HolderChange(
                String.format(
                        Locale.ROOT,
                        "%s's %s with a session of %,d ms",
                        library,
                        holder.name(),
                        holder.session().toMillis()),
                Duration.ofNanos(nextNanos - warnedNanos),
                Duration.ofNanos(reliance.stream().mapToLong(next::commonNanos).sum()),
                Duration.ofNanos(journal.pausedNanos(excusing)),
                entries.stream()
                        .map(entry -> entry.notice() + " "
                                + Duration.ofNanos(entry.nanos() - nextNanos).toMillis())
                        .collect(Collectors.joining(", "))));
    }

    /** Returns the times in which the holder relied on its lock. */
    private static List<Span> reliance(List<Entry> entries, long endNanos) {
        List<Span> spans = new ArrayList<>();
        boolean hasAcquired = false;
        // Another thread reports the first connection, possibly after the lock.
        boolean isConnected = true;
        for (int i = 0; i < entries.size() && entries.get(i).notice() != Notice.LOST; i++) {
            Entry entry = entries.get(i);
            if (entry.notice() == Notice.ACQUIRED) {
                hasAcquired = true;
            } else {
                isConnected = entry.notice() == Notice.CONNECTED;
            }
            if (hasAcquired && isConnected) {
                spans.add(new Span(
                        entry.nanos(),
                        i + 1 < entries.size() ? entries.get(i + 1).nanos() : endNanos));
            }
        }
        return spans;
    }

    /** Returns whether two clients relied on the lock for longer than the pauses of the holder explain. */
    public boolean isViolation() {
        return overlap.compareTo(paused) > 0;
    }

    /** Describes the overlap. */
    public String overlapText() {
        return String.format(
                Locale.ROOT,
                "%s shared its lock for %,d ms, and was paused for %,d ms (%s)",
                holder,
                overlap.toMillis(),
                paused.toMillis(),
                notices);
    }
}
