package io.paddock.store;

import io.paddock.compact.RecordCache;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A cache of znodes as they are on disk, including those known not to exist, with a memory limit.
 *
 * <p>Thread-safe. Invariant: an element equals what is on disk after the last retired generation, or a live generation
 * overrides it. To ensure this, the writer adds a whole generation before dropping it. And a loaded record is added
 * only if nothing was retired since, or after it was updated.
 */
final class ZnodeCache {

    /*
     * A record consists of a mark for the data, the znode, and the data if it is short. Longer data is an array of its
     * own, which callers get without a copy. These arrays are on the heap, and get the memory that records do not use.
     */

    /** A znode with an ACL of moderate length. */
    private static final int ZNODE_BYTES = 256;

    private static final int LONG_DATA_SHARE = 4;
    /** Long data takes at most a third of the heap beyond this much. */
    private static final long NEEDED_HEAP_BYTES = 256 << 20;

    private static final int SPARE_HEAP_SHARE = 3;
    private static final int LONG_DATA_ENTRY_BYTES = 200;
    /** Longer data is not cached, because a few such elements would evict everything else. */
    private static final int DATA_SHARE = 16;

    /** The first byte of a record. */
    private static final byte ABSENT = 0;

    private static final byte WITHOUT_DATA = 1;
    private static final byte NULL_DATA = 2;
    private static final byte SHORT_DATA = 3;
    private static final byte LONG_DATA = 4;

    private static final byte[] ABSENT_RECORD = {ABSENT};
    private static final byte[] NO_BYTES = {};

    private final RecordCache records;
    private final PathCache<Bytes> longData;
    private final long bytesMax;
    private final long longBytesMax;
    private final long dataBytesMax;
    private final int shortDataBytesMax;
    private final ZnodeCodec codec = new ZnodeCodec();
    private final RecordCache.Reader<Znode> znodeReader =
            (bytes, head, headLength, tail, tailLength) -> znode(bytes, head, headLength);
    private final RecordCache.Reader<CachedZnode> wholeReader = (bytes, head, headLength, tail, tailLength) ->
            CachedZnode.of(znode(bytes, head, headLength), data(bytes, head, tail, tailLength));

    /** Returns the data in a record, or {@link #LATER} if it is long. */
    private static final RecordCache.Reader<Bytes> DATA_READER =
            (bytes, head, headLength, tail, tailLength) -> data(bytes, head, tail, tailLength);

    /** Represents data that is not in the record. Compared by identity. */
    private static final Bytes LATER = Bytes.of(new byte[1]);

    ZnodeCache(long bytesMax) {
        this.bytesMax = bytesMax;
        long longBytesMin = bytesMax / LONG_DATA_SHARE;
        longBytesMax =
                Math.max(longBytesMin, (Runtime.getRuntime().maxMemory() - NEEDED_HEAP_BYTES) / SPARE_HEAP_SHARE);
        records = new RecordCache(bytesMax - longBytesMin);
        longData = PathCache.ofSpareHeap(
                longBytesMin, (path, data) -> LONG_DATA_ENTRY_BYTES + path.length() + data.length());
        dataBytesMax = bytesMax / DATA_SHARE;
        shortDataBytesMax =
                Math.min(Generation.SHORT_DATA_BYTES_MAX, Math.max(0, records.recordBytesMax() - ZNODE_BYTES));
    }

    /** Returns the znode, {@link Znode#ABSENT} if it does not exist, or {@link CachedZnode#NO_ZNODE} if unknown. */
    Znode znode(String path) {
        return records.find(key(path), znodeReader, CachedZnode.NO_ZNODE);
    }

    /** Returns the data, or {@link CachedZnode#NO_DATA} if it is not cached. */
    @SuppressWarnings("ReferenceEquality") // the placeholder is a single object
    Bytes data(String path) {
        Bytes found = records.find(key(path), DATA_READER, CachedZnode.NO_DATA);
        return found == LATER ? longData.find(path, CachedZnode.NO_DATA) : found;
    }

    /** Returns everything that is known about {@code path}, or {@link CachedZnode#UNKNOWN}. */
    @SuppressWarnings("ReferenceEquality") // the placeholder is a single object
    CachedZnode find(String path) {
        CachedZnode found = records.find(key(path), wholeReader, CachedZnode.UNKNOWN);
        return found.data() == LATER ? new CachedZnode(found.znode(), longData.find(path, CachedZnode.NO_DATA)) : found;
    }

    /** Sets what is known about {@code path}. */
    void put(String path, CachedZnode entry) {
        byte[] key = key(path);
        Bytes data = entry.data();
        if (!entry.znode().exists()) {
            records.put(key, ABSENT_RECORD, NO_BYTES);
        } else if (!entry.hasData() || data.length() > dataBytesMax) {
            records.put(key, head(WITHOUT_DATA, entry.znode()), NO_BYTES);
        } else if (data.isNull()) {
            records.put(key, head(NULL_DATA, entry.znode()), NO_BYTES);
        } else if (data.length() <= shortDataBytesMax) {
            records.put(key, head(SHORT_DATA, entry.znode()), data.array());
        } else {
            // Add the data before the record that refers to it.
            share();
            longData.put(path, data);
            records.put(key, head(LONG_DATA, entry.znode()), NO_BYTES);
        }
    }

    /** Adds a loaded record unless more is known already. Both are correct. */
    void putLoaded(String path, CachedZnode entry) {
        if (entry.hasData() || !CachedZnode.isHeld(data(path))) {
            put(path, entry);
        }
    }

    /** Adds unchanged data from this cache to the znodes of a generation that is about to be written. */
    void fillIn(Generation generation) {
        for (PendingZnode pending : generation.znodes()) {
            if (pending.lacksData()) {
                pending.keepData(data(pending.path()));
            }
        }
    }

    /** Adds a generation that was written. Removed znodes are dropped, because they are rarely requested. */
    void putAll(Generation written) {
        for (PendingZnode pending : written.znodes()) {
            if (pending.exists()) {
                Bytes data = pending.dataToWrite();
                if (!CachedZnode.isHeld(data)) {
                    data = data(pending.path());
                }
                put(pending.path(), CachedZnode.of(pending.znode(), data));
            } else {
                records.drop(key(pending.path()));
            }
        }
        share();
    }

    /** Gives long data the rest of the memory. */
    private void share() {
        longData.resize(Math.min(longBytesMax, Math.max(bytesMax / LONG_DATA_SHARE, bytesMax - records.bytes())));
    }

    /** Returns the estimated memory. */
    long bytes() {
        return records.bytes() + longData.bytes();
    }

    private static byte[] key(String path) {
        return path.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] head(byte kind, Znode znode) {
        RecordWriter out = new RecordWriter(ZNODE_BYTES);
        out.putByte(kind);
        ZnodeCodec.encode(znode, out);
        return out.toArray();
    }

    private Znode znode(byte[] bytes, int head, int headLength) {
        return bytes[head] == ABSENT ? Znode.ABSENT : codec.decode(bytes, head + 1, headLength - 1);
    }

    private static Bytes data(byte[] bytes, int head, int tail, int tailLength) {
        return switch (bytes[head]) {
            case NULL_DATA -> Bytes.NULL;
            case SHORT_DATA -> Bytes.of(Arrays.copyOfRange(bytes, tail, tail + tailLength));
            case LONG_DATA -> LATER;
            default -> CachedZnode.NO_DATA;
        };
    }
}
