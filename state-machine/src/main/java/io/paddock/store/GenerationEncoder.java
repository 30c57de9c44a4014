package io.paddock.store;

import io.paddock.session.Session;
import io.paddock.store.PendingZnode.Prior;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Encodes a generation as a RocksDB write batch. Its first megabyte is built on the heap, which saves a native call for
 * each record. The rest is added record by record, so that the heap never has a second copy of the generation.
 *
 * <p>The format has not changed since RocksDB's first release: 8 bytes that RocksDB fills in, the number of records (4
 * bytes, little-endian), and the records. A record is a byte for the operation (1 put, 0 delete), the key, and the value of a
 * put. Keys and values start with their length.
 *
 * <p>Records of the same kind are written together and ordered by key, because RocksDB then inserts each next to the
 * previous one.
 */
final class GenerationEncoder implements AutoCloseable {

    private static final int HEADER_BYTES = 12;
    private static final int COUNT_OFFSET = 8;
    private static final int RECORD_BYTES = 100;
    private static final int HEAP_BYTES_MAX = 1 << 20;
    /** Longer paths are not ordered, because that needs all their keys at once. */
    private static final int ORDERED_CHARS_MAX = 256;

    private static final byte PUT = 1;
    private static final byte DELETE = 0;

    /**
     * If a session ends with at least this many ephemerals, a single range deletion removes them from the index. Each
     * range makes later reads slightly slower.
     */
    private static final int RANGE_MIN = 1_000;

    /** The first string after all paths: it starts with the character after the slash. */
    private static final String AFTER_SLASH = "0";

    private final RecordWriter head;
    private final RecordWriter value = new RecordWriter(256);
    private int count;
    private Optional<WriteBatch> batch = Optional.empty();

    /** Creates an encoder for one generation of this many znodes. */
    GenerationEncoder(int znodes) {
        head = new RecordWriter((int) Math.min(HEAP_BYTES_MAX, HEADER_BYTES + (znodes + 1L) * RECORD_BYTES));
        head.putRaw(new byte[HEADER_BYTES]);
    }

    /**
     * Returns the batch, which is valid until this encoder is closed. No record may be {@link Prior#UNKNOWN} or {@link
     * PendingZnode#lacksData lack data}.
     */
    WriteBatch encode(Generation generation) throws RocksDBException {
        Keyed[] znodes = ordered(generation);
        SmallRecordCodec.encode(generation.position(), value);
        put(KeyLayout.POSITION_KEY);
        for (Keyed keyed : znodes) {
            encodeZnode(keyed);
        }
        for (Keyed keyed : znodes) {
            encodeData(keyed);
        }
        Set<Long> forgotten = endedWithMany(generation);
        for (long id : forgotten) {
            batch().deleteRange(KeyLayout.ephemeral(id, "/"), KeyLayout.ephemeral(id, AFTER_SLASH));
        }
        for (Keyed keyed : znodes) {
            encodeIndex(keyed.pending, forgotten);
        }
        for (PendingZnode pending : generation.znodes()) {
            if (isToWrite(pending) && !isOrdered(pending)) {
                Keyed keyed = Keyed.of(pending);
                encodeZnode(keyed);
                encodeData(keyed);
                encodeIndex(pending, forgotten);
            }
        }
        for (Map.Entry<Long, Session> session : generation.sessions().entrySet()) {
            encodeSession(session.getKey(), session.getValue());
        }
        for (Map.Entry<Integer, Origin> origin : generation.origins().entrySet()) {
            encodeOrigin(origin.getKey(), origin.getValue());
        }
        return batch();
    }

    private static boolean isToWrite(PendingZnode pending) {
        return pending.exists() || pending.prior() != Prior.ABSENT;
    }

    private static boolean isOrdered(PendingZnode pending) {
        return pending.path().length() <= ORDERED_CHARS_MAX;
    }

    /** Returns the znodes with short paths that must be written, ordered by key. */
    private static Keyed[] ordered(Generation generation) {
        List<Keyed> found = new ArrayList<>(generation.size());
        for (PendingZnode pending : generation.znodes()) {
            if (isToWrite(pending) && isOrdered(pending)) {
                found.add(Keyed.of(pending));
            }
        }
        byte[][] keys = new byte[found.size()][];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = found.get(i).key;
        }
        int[] order = KeyOrder.of(keys);
        Keyed[] ordered = new Keyed[order.length];
        for (int i = 0; i < order.length; i++) {
            ordered[i] = found.get(order[i]);
        }
        return ordered;
    }

    private void encodeZnode(Keyed keyed) throws RocksDBException {
        PendingZnode pending = keyed.pending;
        if (!pending.exists()) {
            delete(keyed.key);
            return;
        }
        Bytes data = pending.dataToWrite();
        if (CachedZnode.isHeld(data) && ZnodeCodec.isShort(data.length())) {
            ZnodeCodec.encode(pending.znode(), data, value);
        } else {
            ZnodeCodec.encode(pending.znode(), value);
        }
        put(keyed.key);
    }

    private void encodeData(Keyed keyed) throws RocksDBException {
        PendingZnode pending = keyed.pending;
        boolean isChanged = pending.hasData() || !pending.exists();
        if (!isChanged) {
            return;
        }
        boolean isLong = pending.exists() && !ZnodeCodec.isShort(pending.data().length());
        boolean wasLong = !ZnodeCodec.isShort(pending.priorDataLength());
        keyed.key[0] = KeyLayout.DATA;
        if (isLong && pending.data().length() > Generation.SHORT_DATA_BYTES_MAX) {
            batch().put(keyed.key, ZnodeCodec.encodeData(pending.data()));
        } else if (isLong) {
            value.putRaw(ZnodeCodec.encodeData(pending.data()));
            put(keyed.key);
        } else if (wasLong) {
            delete(keyed.key);
        }
    }

    /** Returns the sessions that ended with very many ephemerals on disk. */
    private static Set<Long> endedWithMany(Generation generation) {
        Map<Long, Integer> left = new HashMap<>();
        generation.sessions().forEach((id, session) -> {
            if (session.equals(Generation.ENDED)) {
                left.put(id, 0);
            }
        });
        if (left.isEmpty() || generation.size() < RANGE_MIN) {
            return Set.of();
        }
        for (PendingZnode pending : generation.znodes()) {
            left.computeIfPresent(pending.priorOwner(), (id, count) -> count + 1);
        }
        left.values().removeIf(count -> count < RANGE_MIN);
        return left.keySet();
    }

    /**
     * The index entries of the sessions in {@code forgotten} are deleted as a range. The range is safe, because an id
     * belongs to one session and is never reused.
     */
    private void encodeIndex(PendingZnode pending, Set<Long> forgotten) throws RocksDBException {
        long before = pending.priorOwner();
        long now = pending.exists() ? pending.znode().stat().owner() : ZnodeOwner.PERSISTENT;
        if (before == now) {
            return;
        }
        if (before != ZnodeOwner.PERSISTENT && !forgotten.contains(before)) {
            delete(indexKey(before, pending.path()));
        }
        if (now != ZnodeOwner.PERSISTENT) {
            putMark(indexKey(now, pending.path()));
        }
    }

    static byte[] indexKey(long owner, String path) {
        return ZnodeOwner.kindOf(owner) == ZnodeOwner.Kind.EPHEMERAL
                ? KeyLayout.ephemeral(owner, path)
                : KeyLayout.unusable(path);
    }

    private void encodeSession(long id, Session session) throws RocksDBException {
        if (session.equals(Generation.ENDED)) {
            delete(KeyLayout.session(id));
        } else {
            SmallRecordCodec.encode(session, value);
            put(KeyLayout.session(id));
        }
    }

    private void encodeOrigin(int server, Origin origin) throws RocksDBException {
        SmallRecordCodec.encode(origin, value);
        put(KeyLayout.origin(server));
    }

    private void putMark(byte[] key) throws RocksDBException {
        value.putRaw(SmallRecordCodec.mark());
        put(key);
    }

    /** Writes a put with the contents of {@link #value}, and clears that. */
    private void put(byte[] key) throws RocksDBException {
        if (fitsHead(key.length + value.length())) {
            begin(PUT, key);
            head.putSized(value);
        } else {
            batch().put(key, value.toArray());
        }
        value.clear();
    }

    private void delete(byte[] key) throws RocksDBException {
        if (fitsHead(key.length)) {
            begin(DELETE, key);
        } else {
            batch().delete(key);
        }
    }

    private boolean fitsHead(int bytes) {
        return batch.isEmpty() && head.length() + bytes + RECORD_BYTES <= HEAP_BYTES_MAX;
    }

    private void begin(byte operation, byte[] key) {
        head.putByte(operation);
        head.putSized(key);
        count++;
    }

    /** Returns the native batch. The first call ends the head. */
    private WriteBatch batch() {
        if (batch.isEmpty()) {
            head.patchIntLittleEndian(COUNT_OFFSET, count);
            batch = Optional.of(new WriteBatch(head.toArray()));
        }
        return batch.get();
    }

    @Override
    public void close() {
        batch.ifPresent(WriteBatch::close);
    }

    /** A znode with its key. The key's first byte changes for each kind of record. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Keyed(byte[] key, PendingZnode pending) {
        static Keyed of(PendingZnode pending) {
            return new Keyed(KeyLayout.ofPath(KeyLayout.ZNODE, pending.path()), pending);
        }
    }
}
