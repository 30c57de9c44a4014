package io.paddock.cluster.faults.stall;

import io.paddock.cluster.time.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The times by which stalls are judged.
 *
 * @param tick the servers' {@code tickTime}
 * @param pause how long a client of a sound server may wait for a write
 */
public record StallLimits(Duration tick, Duration pause) {
    private static final double PROMISED_TICKS = 1.5;
    private static final Duration PROMISED_MIN = Duration.ofMillis(2_500);
    /** The factor by which a pause may exceed the promise, because the servers and their clients share a few CPUs. */
    private static final int ALLOWANCE = 2;

    private static final int SESSION_TICKS = 3;
    private static final Duration START = Duration.ofMinutes(1);

    /** Returns the limits that accept twice the promised pause. */
    public static StallLimits ofTick(Duration tick) {
        return new StallLimits(
                tick, new StallLimits(tick, Duration.ZERO).promisedPause().multipliedBy(ALLOWANCE));
    }

    /** Returns the longest pause that the manual promises. */
    Duration promisedPause() {
        return Collections.max(List.of(ticks(PROMISED_TICKS), PROMISED_MIN));
    }

    /** Returns the length of so many ticks. */
    public Duration ticks(double count) {
        return Duration.ofMillis(Math.round(count * tick.toMillis()));
    }

    /** Returns the timeout of the sessions of the sick server. Their clients leave a silent server in two thirds of it. */
    Duration shortSession() {
        return ticks(SESSION_TICKS);
    }

    /** Returns the timeout of the sessions that must survive. It grows only with a raised limit for the pause. */
    Duration lastingSession() {
        return Collections.max(List.of(shortSession(), pause.dividedBy(SESSION_TICKS)));
    }

    /** Returns the limit for a step that the promise does not time, such as a start. */
    Deadline nextStep() {
        return Deadline.in(START.plus(pause));
    }
}
