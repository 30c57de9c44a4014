package io.paddock.cluster.compare.report;

/**
 * How busy the machine was during the scenarios.
 *
 * @param busyPercent the share of all CPUs' time that was not idle
 * @param pauseMs the longest time in which the measuring process did not run
 */
public record MachineLoad(long busyPercent, long pauseMs) {
    private static final int BUSY_PERCENT_MAX = 80;
    private static final int PAUSE_MS_MAX = 500;

    boolean isOverloaded() {
        return busyPercent > BUSY_PERCENT_MAX || pauseMs > PAUSE_MS_MAX;
    }

    /** Describes the load for people. */
    public String text() {
        return "CPUs " + busyPercent + "% busy, clients paused for up to " + pauseMs + " ms";
    }
}
