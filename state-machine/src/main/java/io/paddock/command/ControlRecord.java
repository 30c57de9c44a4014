package io.paddock.command;

/**
 * A part of a log entry that concerns the ensemble instead of a client. Each takes effect at most once, even if it is
 * sent again. {@link ClusterMetadata} shows the outcome.
 */
public sealed interface ControlRecord {

    /**
     * Records that the operator wants this format. The ensemble moves there once all its servers can. Has no effect
     * unless the previous format was requested before.
     */
    record RequestFormat(int format) implements ControlRecord {}

    /** Moves the ensemble from the previous format to this one. Has no effect if the ensemble has another format. */
    record SetFormat(int format) implements ControlRecord {}

    /** Gives the ensemble its cluster ID. A higher ID replaces a lower one. */
    record SetClusterId(long id) implements ControlRecord {}

    /** Replaces the whole state with an uploaded backup, before the rest of the entry is applied. */
    sealed interface Restore extends ControlRecord {}

    /** Restores the upload with this number. Later uploads have higher numbers. Only old logs have it, see {@link FormatFeature#RESTORE}. */
    record RestoreUpload(long upload) implements Restore {}

    /**
     * Restores the upload if it was last changed by this zxid, and was not rejected. See {@link
     * FormatFeature#VERIFIED_RESTORE}.
     */
    record RestoreVerified(long version) implements Restore {}

    /** Rejects an upload for good, unless it was restored. */
    record RejectUpload(long upload) implements ControlRecord {}

    /**
     * Reports a jump of the clock that no {@link SteadyTime} measures. A release that does not know this record skips it.
     *
     * @param untilMs the highest time that the clock has shown, and higher than that of the previous record
     */
    record ClockDoubt(long untilMs) implements ControlRecord {}

    /** Tells how much time the {@link SteadyTime} can have missed, at a jump of the clock. Has no effect on the state. */
    record Suspension(long ms) implements ControlRecord {}

    /** Asks every server to remove deleted data from its files. Later purges have higher numbers. Requires {@link FormatFeature#PURGE}. */
    record Purge(long number) implements ControlRecord {}
}
