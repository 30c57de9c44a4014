package io.paddock.store;

/**
 * The disk space of a store.
 *
 * @param tableBytes its current table files, including deleted records that no compaction has dropped yet
 * @param unflushedBytes changes in memory, which will become table files
 */
public record Footprint(long tableBytes, long unflushedBytes) {
    /** About the most that one compaction writes before it deletes its input. */
    private static final long COMPACTION_BYTES_MAX = 1L << 30;

    /** Returns the free space that the store needs to flush and then compact what it has. */
    public long workingBytes() {
        return unflushedBytes + Math.min(COMPACTION_BYTES_MAX, tableBytes + unflushedBytes);
    }
}
