package io.paddock.command;

/**
 * A reading of the ensemble's monotonic clock, see {@link FormatFeature#CLOCK_JUMPS}. Each leader continues the count of
 * its predecessor. The time of the log minus the steady time is the <i>skew</i>, which changes only if a clock jumps.
 *
 * @param run identifies a stretch that the servers have counted without a break. Later ones have higher numbers
 * @param ms has an arbitrary origin
 */
public record SteadyTime(long run, long ms) {
    /** That of an entry before format 9. */
    public static final SteadyTime NONE = new SteadyTime(0, 0);

    /** Returns whether this is a reading. */
    public boolean isKnown() {
        return run > 0;
    }
}
