package io.paddock.command;

/**
 * An occasion on which the time of the log went back, see {@link FormatFeature#TIME_SETBACK}. Either the clock was ahead before,
 * or it is behind now. In the second case, znodes get times that make them look too old once it is corrected.
 *
 * @param fromMs the time before
 * @param toMs the time after
 * @param returnedMs the time of the first later entry that has reached {@code fromMs}, or 0
 */
public record Setback(long fromMs, long toMs, long returnedMs) {
    /** That of a log whose time has never gone back. */
    public static final Setback NONE = new Setback(0, 0, 0);

    /** An entry whose time is earlier by no more than this gets the time of its predecessor. */
    public static final long IGNORED_MS = 2_000;

    /** An adjustment of less than this does not replace the record of a larger one. */
    private static final long LARGE_MS = 60_000;

    /** Returns the time of the log after an entry, from the time before it. */
    public static long timeAfter(long lastMs, long entryMs, int format) {
        boolean goesBack = FormatFeature.TIME_SETBACK.isIn(format) && entryMs > 0 && entryMs < lastMs - IGNORED_MS;
        return goesBack ? entryMs : Math.max(lastMs, entryMs);
    }

    /** Returns the record after the time of the log has changed. */
    public Setback after(long lastMs, long nextMs) {
        if (nextMs < lastMs) {
            return lastMs - nextMs < LARGE_MS && lengthMs() >= LARGE_MS ? this : new Setback(lastMs, nextMs, 0);
        }
        return fromMs > 0 && returnedMs == 0 && nextMs >= fromMs ? new Setback(fromMs, toMs, nextMs) : this;
    }

    /** Returns by how much the time went back. */
    public long lengthMs() {
        return fromMs - toMs;
    }

    /** Returns the highest time that may come from the wrong clock, whichever of the two that was. */
    public long doubtfulUntilMs() {
        return Math.max(fromMs, returnedMs);
    }
}
