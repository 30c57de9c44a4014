package io.paddock.raft;

/**
 * The limits of the log.
 *
 * @param entryBytesMax the longest entry
 * @param snapshotBytes the growth of the log after which a snapshot is made
 * @param snapshotEntries the number of entries after which a snapshot is made
 * @param retainedBytes the size of the newest part of the log that is kept for followers that were briefly away, even
 *     if a snapshot includes it
 * @param retainedEntries the number of entries in this part, if that is less
 * @param segmentBytes the size of a segment file; only whole files are deleted, and the newest are also in memory
 */
public record LogLimits(
        int entryBytesMax,
        long snapshotBytes,
        long snapshotEntries,
        long retainedBytes,
        long retainedEntries,
        int segmentBytes) {

    private static final int MIB = 1 << 20;

    /** The defaults. An entry on disk takes 13 bytes of heap, but each start has to read it. */
    public static final LogLimits USUAL = new LogLimits(8 * MIB, 128L * MIB, 200_000, 64L * MIB, 50_000, 8 * MIB);

    public LogLimits {
        if (entryBytesMax < 1 || entryBytesMax > 320 * MIB) {
            throw new IllegalArgumentException("expected entries of 1 byte to 320 MiB but got " + entryBytesMax);
        }
        if (snapshotBytes < 1 || snapshotEntries < 1 || retainedBytes < 0 || retainedEntries < 0 || segmentBytes < 1) {
            throw new IllegalArgumentException("a log limit is negative");
        }
    }

    /** Returns how much may wait for the disk before commits do so too. All of it is on the heap. */
    long backlogBytesMax() {
        return Math.min(
                2L * Math.min(entryBytesMax, USUAL.entryBytesMax()),
                Runtime.getRuntime().maxMemory() / 16);
    }
}
