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
 */
public record ClusterMetadata(
        int format, int requestedFormat, long clusterId, RestoreOutcome lastRestore, long lastPurge, Setback setback) {

    /**
     * The outcome of a restore.
     *
     * @param upload the number of the upload, -1 if there was none
     * @param isRestored false if the backup was rejected
     */
    public record RestoreOutcome(long upload, boolean isRestored) {}
}
