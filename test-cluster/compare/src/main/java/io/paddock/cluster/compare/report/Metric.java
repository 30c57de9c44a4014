package io.paddock.cluster.compare.report;

import java.util.Locale;

/** The measurements in which one system can be better. The other counts grow with the length of a run. */
public enum Metric {
    WRITE_PAUSE("write pause ms", "Shorter write pause", 500),
    RESTART("restart time ms", "A restarted server serves sooner", 500),
    STALE_AGE("stale age ms", "Fresher reads", 500),
    LOCK_MARGIN("lock margin ms", "Larger lock margin", 500),
    EXPIRED_SESSIONS("expired sessions", "Fewer expired sessions", 0),
    LOST_CONNECTIONS("lost connections", "Fewer lost connections", 3);

    private final String column;
    private final String benefit;
    private final long noise;

    Metric(String column, String benefit, long noise) {
        this.column = column;
        this.benefit = benefit;
        this.noise = noise;
    }

    /** Returns the key in {@link Side#measurements}. */
    public String column() {
        return column;
    }

    String benefit() {
        return benefit;
    }

    static boolean isTime(String column) {
        return column.endsWith(" ms");
    }

    /** Returns whether {@code own} is better by more than the noise, to which a pause of the measuring process adds. */
    boolean isBetter(long own, long other, long pauseMs) {
        long gain = this == LOCK_MARGIN ? own - other : other - own;
        long floor = noise + (isTime(column) ? pauseMs : 0);
        return gain > floor && 3 * gain >= Math.max(Math.abs(own), Math.abs(other));
    }

    String text(long value) {
        return isTime(column) ? String.format(Locale.ROOT, "%.1f s", value / 1000.0) : Long.toString(value);
    }
}
