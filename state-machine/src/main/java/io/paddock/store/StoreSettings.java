package io.paddock.store;

/**
 * The limits of a store.
 *
 * @param cacheBytesMax memory for recently used znodes and data, three quarters of it off-heap
 * @param childSetBytesMax heap for sets of children's names
 * @param blockCacheBytes native memory for RocksDB's blocks, indexes and filters
 * @param memtableBytes native memory that RocksDB fills before it writes a file; up to three times as much may be in
 *     use
 * @param generationBytesMax the heap of published changes at which the writer takes them
 * @param longDataBytesMax the same for long data, which is counted separately. It waits longer, so that a value that is
 *     replaced meanwhile is never written
 * @param generationMsMax the age of published changes at which the writer takes them
 * @param unwrittenBytesMax the heap of unwritten changes at which {@link StateStore#awaitRoom} waits
 * @param flushMsMax the age at which written changes are flushed; after a crash, the Raft log replays what was not
 *     flushed
 * @param backgroundJobs RocksDB's threads for flushes and compactions
 * @param openFilesMax the maximum number of files that RocksDB keeps open, -1 for no limit
 */
public record StoreSettings(
        long cacheBytesMax,
        long childSetBytesMax,
        long blockCacheBytes,
        long memtableBytes,
        long generationBytesMax,
        long longDataBytesMax,
        long generationMsMax,
        long unwrittenBytesMax,
        long flushMsMax,
        int backgroundJobs,
        int openFilesMax) {

    private static final long MIB = 1L << 20;

    /** For a server with 512 MB of heap. */
    public static final StoreSettings DEFAULT =
            new StoreSettings(64 * MIB, 24 * MIB, 64 * MIB, 32 * MIB, 2 * MIB, 2 * MIB, 2_000, 48 * MIB, 30_000, 3, -1);

    private static final long DEFAULT_HEAP_BYTES = 512 * MIB;
    private static final long MEMTABLE_BYTES_MIN = 4 * MIB;
    private static final long MORE_LONG_DATA_BYTES_MAX = 30 * MIB;
    private static final int SPARE_HEAP_SHARE = 16;
    private static final int EARLY_FLUSH_SHARE = 4;
    private static final int EARLY_FLUSH_SPEEDUP = 10;

    public StoreSettings {
        checkPositive("cacheBytesMax", cacheBytesMax);
        checkPositive("childSetBytesMax", childSetBytesMax);
        checkPositive("blockCacheBytes", blockCacheBytes);
        checkPositive("memtableBytes", memtableBytes);
        checkPositive("generationBytesMax", generationBytesMax);
        checkPositive("longDataBytesMax", longDataBytesMax);
        checkPositive("generationMsMax", generationMsMax);
        checkPositive("flushMsMax", flushMsMax);
        checkPositive("backgroundJobs", backgroundJobs);
        if (unwrittenBytesMax < generationBytesMax) {
            throw new IllegalArgumentException("unwrittenBytesMax " + unwrittenBytesMax
                    + " must not be less than generationBytesMax " + generationBytesMax);
        }
    }

    /** Returns {@link #DEFAULT}, scaled down for a smaller heap, so that off-heap memory does not exceed it. With a larger one, more long data may wait. */
    public static StoreSettings forHeap(long heapBytes) {
        if (heapBytes >= DEFAULT_HEAP_BYTES) {
            return DEFAULT.withMoreLongData(
                    Math.min(MORE_LONG_DATA_BYTES_MAX, (heapBytes - DEFAULT_HEAP_BYTES) / SPARE_HEAP_SHARE));
        }
        double share = (double) heapBytes / DEFAULT_HEAP_BYTES;
        return DEFAULT.withGenerations(
                        DEFAULT.generationBytesMax(),
                        DEFAULT.generationMsMax(),
                        Math.max(DEFAULT.generationBytesMax(), (long) (DEFAULT.unwrittenBytesMax() * share)))
                .withRocks(
                        Math.max(MEMTABLE_BYTES_MIN, (long) (DEFAULT.blockCacheBytes() * share)),
                        Math.max(MEMTABLE_BYTES_MIN, (long) (DEFAULT.memtableBytes() * share)),
                        DEFAULT.flushMsMax());
    }

    /**
     * Returns the age at which so many written bytes are flushed. Only a heavy load, for which large files save compactions,
     * fills the whole memtable. A moderate one needs less memory, and its flushes keep the disk from the log for less time.
     */
    long flushMs(long unflushedBytes) {
        if (unflushedBytes >= memtableBytes) {
            return 0;
        }
        return unflushedBytes >= memtableBytes / EARLY_FLUSH_SHARE ? flushMsMax / EARLY_FLUSH_SPEEDUP : flushMsMax;
    }

    /** Returns a copy with other limits for the caches on the heap. */
    public StoreSettings withCaches(long znodeBytesMax, long childrenBytesMax) {
        return new StoreSettings(
                znodeBytesMax,
                childrenBytesMax,
                blockCacheBytes,
                memtableBytes,
                generationBytesMax,
                longDataBytesMax,
                generationMsMax,
                unwrittenBytesMax,
                flushMsMax,
                backgroundJobs,
                openFilesMax);
    }

    /** Returns a copy with other limits for unwritten changes. */
    public StoreSettings withGenerations(long bytesMax, long msMax, long unwrittenMax) {
        return new StoreSettings(
                cacheBytesMax,
                childSetBytesMax,
                blockCacheBytes,
                memtableBytes,
                bytesMax,
                bytesMax,
                msMax,
                unwrittenMax,
                flushMsMax,
                backgroundJobs,
                openFilesMax);
    }

    /** Returns a copy in which each of the two unwritten generations may have this much more long data. */
    StoreSettings withMoreLongData(long bytes) {
        return new StoreSettings(
                cacheBytesMax,
                childSetBytesMax,
                blockCacheBytes,
                memtableBytes,
                generationBytesMax,
                longDataBytesMax + bytes,
                generationMsMax,
                unwrittenBytesMax + 2 * bytes,
                flushMsMax,
                backgroundJobs,
                openFilesMax);
    }

    /** Returns a copy with other limits for RocksDB's memory. */
    public StoreSettings withRocks(long blockCache, long memtable, long flushMs) {
        return new StoreSettings(
                cacheBytesMax,
                childSetBytesMax,
                blockCache,
                memtable,
                generationBytesMax,
                longDataBytesMax,
                generationMsMax,
                unwrittenBytesMax,
                flushMs,
                backgroundJobs,
                openFilesMax);
    }

    /** Returns a copy with another limit for open files. */
    public StoreSettings withOpenFiles(int most) {
        return new StoreSettings(
                cacheBytesMax,
                childSetBytesMax,
                blockCacheBytes,
                memtableBytes,
                generationBytesMax,
                longDataBytesMax,
                generationMsMax,
                unwrittenBytesMax,
                flushMsMax,
                backgroundJobs,
                most);
    }

    private static void checkPositive(String name, long value) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive but is " + value);
        }
    }
}
