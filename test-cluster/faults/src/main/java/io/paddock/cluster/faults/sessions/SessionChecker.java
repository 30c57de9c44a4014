package io.paddock.cluster.faults.sessions;

import io.paddock.cluster.faults.locks.Span;
import io.paddock.cluster.faults.sessions.Life.Role;
import io.paddock.cluster.faults.sessions.SessionCase.Strain;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Checks that no session ends too early or too late. Immutable.
 *
 * <p>Only the ephemerals show what the servers did. A library may declare its session expired by itself, which is no violation:
 * its client counts as dead from then on.
 */
final class SessionChecker {
    /** A connected client sends something so many times in each timeout. */
    private static final int PINGS_PER_TIMEOUT = 3;

    private final SessionHistory history;
    private final SessionLimits limits;

    SessionChecker(SessionHistory history, SessionLimits limits) {
        this.history = history;
        this.limits = limits;
    }

    /** Describes each broken promise. */
    List<String> violations() {
        List<String> found = new ArrayList<>();
        if (history.strain() != Strain.FAULT && !history.elections().isEmpty()) {
            found.add("elections: " + history.elections().size() + " new terms without a sick server");
        }
        for (Life life : history.lives()) {
            Stream.of(earlyExpiry(life), missingWarning(life), lateExpiry(life), disconnection(life))
                    .flatMap(Optional::stream)
                    .forEach(found::add);
        }
        return found;
    }

    /** Returns whether no session's fate is open: each has ended, is overdue, or has had its lock and a connection since then. */
    boolean isDecided(long sinceNanos) {
        return history.lives().stream()
                .allMatch(life -> life.lock().freeNanos().isPresent()
                        || lateExpiry(life).isPresent()
                        || (life.lock().heldNanos() > sinceNanos
                                && life.disconnectedSince(Long.MAX_VALUE).isEmpty()));
    }

    /** Returns the longest time for which a dead client certainly kept its lock while the ensemble served. */
    long longestExpiryMs() {
        return ms(history.lives().stream().mapToLong(this::lingeredNanos).max().orElse(0));
    }

    /**
     * The clock may run between two pings, while the client's process is paused, and while it has no connection although a server
     * would accept one. Together, that must reach the timeout. A dead client tries no server, so all its time counts.
     */
    private Optional<String> earlyExpiry(Life life) {
        if (life.lock().freeNanos().isEmpty() || life.role() == Role.CUT_OFF) {
            return Optional.empty();
        }
        long freeNanos = life.lock().freeNanos().getAsLong();
        Span absence = new Span(life.disconnectedSince(freeNanos).orElse(freeNanos), freeNanos);
        Span trying = new Span(
                absence.beginNanos(), Math.min(freeNanos, life.deathNanos().orElse(freeNanos)));
        long unservedNanos = history.blackouts().stream()
                .mapToLong(blackout -> trying.commonNanos(blackout.fault()))
                .sum();
        long silentNanos = freeNanos - absence.beginNanos() - unservedNanos + life.pausedNanos(absence);
        long timeoutNanos = life.timeout().toNanos();
        if (silentNanos + timeoutNanos / PINGS_PER_TIMEOUT >= timeoutNanos) {
            return Optional.empty();
        }
        return describe(
                "early expiry",
                life,
                String.format(
                        Locale.ROOT,
                        "lost its lock after %,d ms of silence, and %,d ms in which no server would accept it",
                        ms(silentNanos),
                        ms(unservedNanos)));
    }

    private Optional<String> missingWarning(Life life) {
        OptionalLong free = life.lock().freeNanos();
        if (free.isEmpty() || life.disconnectedSince(free.getAsLong()).isPresent()) {
            return Optional.empty();
        }
        long freeNanos = free.getAsLong();
        Optional<Span> overlap = life.disconnections().stream()
                .filter(nanos -> nanos > freeNanos)
                .findFirst()
                .map(nanos -> new Span(freeNanos, nanos));
        if (overlap.isEmpty()) {
            return describe("warnings", life, "was not warned although its lock was free");
        }
        long overlapNanos = overlap.get().endNanos() - freeNanos;
        return overlapNanos > life.pausedNanos(overlap.get())
                ? describe("warnings", life, "was warned " + ms(overlapNanos) + " ms after its lock was free")
                : Optional.empty();
    }

    private Optional<String> lateExpiry(Life life) {
        long limitNanos = limits.expiry(life.timeout()).plus(history.backlog()).toNanos();
        long lingeredNanos = lingeredNanos(life);
        if (lingeredNanos <= limitNanos) {
            return Optional.empty();
        }
        return describe(
                "late expiry",
                life,
                String.format(
                        Locale.ROOT,
                        "still had its lock after %,d ms of service since its death or the last outage; the limit is %,d ms",
                        ms(lingeredNanos),
                        ms(limitNanos)));
    }

    private long lingeredNanos(Life life) {
        long heldNanos = life.lock().heldNanos();
        long startNanos = life.deathNanos().orElse(heldNanos);
        for (Blackout blackout : history.blackouts()) {
            if (blackout.fault().beginNanos() <= heldNanos) {
                startNanos = Math.max(startNanos, blackout.returnedNanos());
            }
        }
        List<Span> stops = stops();
        for (Span stop : stops) {
            boolean mayDisconnect =
                    stop.endNanos() - stop.beginNanos() > life.timeout().toNanos() * 2 / 3;
            if (mayDisconnect && stop.beginNanos() <= heldNanos) {
                startNanos = Math.max(startNanos, stop.endNanos());
            }
        }
        Span lingering = new Span(startNanos, Math.max(startNanos, heldNanos));
        long stoppedNanos = stops.stream().mapToLong(lingering::commonNanos).sum();
        return Math.max(0, heldNanos - startNanos - stoppedNanos);
    }

    /**
     * Returns the times that stop the clocks: each hiccup from the last renewal of the leases before it, and a tick before each
     * other election.
     */
    private List<Span> stops() {
        long tickNanos = limits.ticks(1).toNanos();
        List<Span> stops = new ArrayList<>();
        history.hiccups()
                .forEach(hiccup -> stops.add(new Span(hiccup.beginNanos() - tickNanos / 2, hiccup.endNanos())));
        for (long electedNanos : history.elections()) {
            Span election = new Span(electedNanos - tickNanos, electedNanos);
            if (stops.stream().allMatch(stop -> stop.commonNanos(election) == 0)) {
                stops.add(election);
            }
        }
        return stops;
    }

    /** A client leaves a server that is silent for two pings. If its own process misses one, the server is not to blame. */
    private Optional<String> disconnection(Life life) {
        if (history.strain() != Strain.LOAD || life.role() != Role.QUIET) {
            return Optional.empty();
        }
        long pingNanos = life.timeout().toNanos() / PINGS_PER_TIMEOUT;
        return life.disconnections().stream().anyMatch(nanos -> life.pausedNanos(new Span(nanos, nanos)) < pingNanos)
                ? describe("disconnections", life, "lost its connection during another client's load")
                : Optional.empty();
    }

    private static Optional<String> describe(String check, Life life, String text) {
        return Optional.of(String.format(
                Locale.ROOT,
                "%s: %s, with a session of %,d ms, %s",
                check,
                life.name(),
                life.timeout().toMillis(),
                text));
    }

    private static long ms(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
