package io.paddock.command;

/**
 * The effect of all applied {@link ControlRecord}s.
 *
 * @param format the {@link EnsembleFormat} in use
 * @param requestedFormat the one that the operator wants
 * @param clusterId 0 if the state has none. A restore keeps it
 * @param lastRestore the outcome of the last restore
 * @param lastPurge the number of the last {@link ControlRecord.Purge}, or 0
 * @param setback the last one, which the machine records by itself
 * @param clockDoubtMs the value of the last {@link ControlRecord.ClockDoubt}, or 0
 * @param clock the machine records this by itself too
 */
public record ClusterMetadata(
        int format,
        int requestedFormat,
        long clusterId,
        RestoreOutcome lastRestore,
        long lastPurge,
        Setback setback,
        long clockDoubtMs,
        ClockHistory clock) {

    /** In a log without steady times, returns the highest time that a wrong clock may have written, or 0. */
    public long doubtfulUntilMs() {
        return Math.max(clockDoubtMs, setback.doubtfulUntilMs());
    }

    /**
     * The outcome of a restore.
     *
     * @param upload the number of the upload, -1 if there was none
     * @param isRestored false if the backup was rejected
     */
    public record RestoreOutcome(long upload, boolean isRestored) {}
}
