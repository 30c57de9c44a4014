package io.paddock.cluster.compare.report;

import java.util.Collection;
import java.util.Optional;

/**
 * How busy the machine was during a scenario.
 *
 * @param busyPercent the share of the usable CPUs' time that was not idle
 * @param pauseMs the longest time in which the measuring process did not run
 */
public record MachineLoad(long busyPercent, long pauseMs) {
    /** For a scenario that is too short to measure. */
    public static final MachineLoad IDLE = new MachineLoad(0, 0);

    private static final int BUSY_PERCENT_MAX = 80;
    private static final int PAUSE_MS_MAX = 500;

    /** Returns the highest value of each measurement. A mean would hide a busy scenario among those that wait. */
    public static Optional<MachineLoad> peakOf(Collection<MachineLoad> loads) {
        return loads.stream()
                .reduce((one, other) -> new MachineLoad(
                        Math.max(one.busyPercent, other.busyPercent), Math.max(one.pauseMs, other.pauseMs)));
    }

    boolean isOverloaded() {
        return busyPercent > BUSY_PERCENT_MAX || pauseMs > PAUSE_MS_MAX;
    }

    /** Describes the load for people. */
    public String text() {
        return "CPUs up to " + busyPercent + "% busy, clients paused for up to " + pauseMs + " ms";
    }
}
