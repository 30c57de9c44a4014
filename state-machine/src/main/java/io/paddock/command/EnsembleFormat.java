package io.paddock.command;

/**
 * The number that determines which {@linkplain FormatFeature features} the servers of an ensemble use in log entries, stored
 * records and messages. All servers must be able to read them. So the number rises through the log, by {@link
 * ControlRecord.SetFormat}, and beyond {@link #OLDEST_WRITTEN} only after the operator has finalized an upgrade.
 */
public final class EnsembleFormat {

    /** The format of the first release. */
    public static final int FIRST = 1;

    /**
     * The oldest format that this release writes, which is the newest one of the previous release. It reads all older ones,
     * and a leader raises them to this one in its first entry.
     */
    public static final int OLDEST_WRITTEN = 8;

    /** The newest format that this release reads and writes. */
    public static final int CURRENT = 9;

    private EnsembleFormat() {}
}
