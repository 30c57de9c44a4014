package io.paddock.store;

import io.paddock.session.Session;
import io.paddock.store.PendingZnode.Prior;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Encodes a generation as a RocksDB write batch, so that a single native call can write it. Long data is added by a call
 * of its own, which saves copies of the whole batch.
 *
 * <p>The format has not changed since RocksDB's first release: 8 bytes that RocksDB fills in, the number of records (4
 * bytes, little-endian), and the records. A record is a byte for the operation (1 put, 0 delete, 15 delete a range),
 * the key, and the value or the end of the range. Keys and values start with their length.
 *
 * <p>Records of the same kind are written together and ordered by key, because RocksDB then inserts each next to the
 * previous one.
 */
final class GenerationEncoder {

    private static final int HEADER_BYTES = 12;
    private static final int COUNT_OFFSET = 8;
    private static final int RECORD_BYTES = 100;
    private static final byte PUT = 1;
    private static final byte DELETE = 0;
    private static final byte DELETE_RANGE = 15;

    /**
     * If a session ends with at least this many ephemerals, a single range deletion removes them from the index. Each
     * range makes later reads slightly slower.
     */
    private static final int RANGE_MIN = 1_000;

    /** The first string after all paths: it starts with the character after the slash. */
    private static final String AFTER_SLASH = "0";

    private final RecordWriter batch;
    private final RecordWriter value = new RecordWriter(256);
    private final List<Keyed> longData = new ArrayList<>();
    private int count;

    private GenerationEncoder(int capacity) {
        batch = new RecordWriter(capacity);
        batch.putRaw(new byte[HEADER_BYTES]);
    }

    /**
     * Encodes the batch, which the caller must close. No record may be {@link Prior#UNKNOWN} or {@link
     * PendingZnode#lacksData lack data}.
     */
    static WriteBatch encode(Generation generation) throws RocksDBException {
        GenerationEncoder encoder =
                new GenerationEncoder(HEADER_BYTES + RECORD_BYTES + generation.size() * RECORD_BYTES);
        WriteBatch encoded = new WriteBatch(encoder.all(generation));
        try {
            for (Keyed keyed : encoder.longData) {
                encoded.put(keyed.key, ZnodeCodec.encodeData(keyed.pending.data()));
            }
            return encoded;
        } catch (RocksDBException | RuntimeException failed) {
            encoded.close();
            throw failed;
        }
    }

    private byte[] all(Generation generation) {
        Keyed[] znodes = ordered(generation);
        SmallRecordCodec.encode(generation.position(), value);
        put(KeyLayout.POSITION_KEY);
        for (Keyed keyed : znodes) {
            encodeZnode(keyed);
        }
        for (Keyed keyed : znodes) {
            encodeData(keyed);
        }
        Set<Long> forgotten = endedWithMany(generation, znodes);
        forgotten.forEach(id -> deleteRange(KeyLayout.ephemeral(id, "/"), KeyLayout.ephemeral(id, AFTER_SLASH)));
        for (Keyed keyed : znodes) {
            encodeIndex(keyed.pending, forgotten);
        }
        generation.sessions().forEach(this::encodeSession);
        generation.origins().forEach(this::encodeOrigin);
        batch.patchIntLittleEndian(COUNT_OFFSET, count);
        return batch.toArray();
    }

    /** Returns the znodes that must be written, ordered by key. */
    private static Keyed[] ordered(Generation generation) {
        List<Keyed> found = new ArrayList<>(generation.size());
        for (PendingZnode pending : generation.znodes()) {
            if (pending.exists() || pending.prior() != Prior.ABSENT) {
                found.add(new Keyed(KeyLayout.ofPath(KeyLayout.ZNODE, pending.path()), pending));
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

    private void encodeZnode(Keyed keyed) {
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

    private void encodeData(Keyed keyed) {
        PendingZnode pending = keyed.pending;
        boolean isChanged = pending.hasData() || !pending.exists();
        if (!isChanged) {
            return;
        }
        boolean isLong = pending.exists() && !ZnodeCodec.isShort(pending.data().length());
        boolean wasLong = !ZnodeCodec.isShort(pending.priorDataLength());
        keyed.key[0] = KeyLayout.DATA;
        if (isLong && pending.data().length() > Generation.SHORT_DATA_BYTES_MAX) {
            longData.add(keyed);
        } else if (isLong) {
            value.putRaw(ZnodeCodec.encodeData(pending.data()));
            put(keyed.key);
        } else if (wasLong) {
            delete(keyed.key);
        }
    }

    /** Returns the sessions that ended with very many ephemerals on disk. */
    private static Set<Long> endedWithMany(Generation generation, Keyed[] znodes) {
        Map<Long, Integer> left = new HashMap<>();
        generation.sessions().forEach((id, session) -> {
            if (session.equals(Generation.ENDED)) {
                left.put(id, 0);
            }
        });
        if (left.isEmpty() || znodes.length < RANGE_MIN) {
            return Set.of();
        }
        for (Keyed keyed : znodes) {
            left.computeIfPresent(keyed.pending.priorOwner(), (id, count) -> count + 1);
        }
        left.values().removeIf(count -> count < RANGE_MIN);
        return left.keySet();
    }

    /**
     * The index entries of the sessions in {@code forgotten} are deleted as a range. The range is safe, because an id
     * belongs to one session and is never reused.
     */
    private void encodeIndex(PendingZnode pending, Set<Long> forgotten) {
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

    private static byte[] indexKey(long owner, String path) {
        return ZnodeOwner.kindOf(owner) == ZnodeOwner.Kind.EPHEMERAL
                ? KeyLayout.ephemeral(owner, path)
                : KeyLayout.unusable(path);
    }

    private void encodeSession(long id, Session session) {
        if (session.equals(Generation.ENDED)) {
            delete(KeyLayout.session(id));
        } else {
            SmallRecordCodec.encode(session, value);
            put(KeyLayout.session(id));
        }
    }

    private void encodeOrigin(int server, Origin origin) {
        SmallRecordCodec.encode(origin, value);
        put(KeyLayout.origin(server));
    }

    private void putMark(byte[] key) {
        value.putRaw(SmallRecordCodec.mark());
        put(key);
    }

    /** Writes a put with the contents of {@link #value}, and clears that. */
    private void put(byte[] key) {
        batch.putByte(PUT);
        batch.putSized(key);
        batch.putSized(value);
        value.clear();
        count++;
    }

    private void delete(byte[] key) {
        batch.putByte(DELETE);
        batch.putSized(key);
        count++;
    }

    private void deleteRange(byte[] from, byte[] to) {
        batch.putByte(DELETE_RANGE);
        batch.putSized(from);
        batch.putSized(to);
        count++;
    }

    /** A znode with its key. The key's first byte changes for each kind of record. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Keyed(byte[] key, PendingZnode pending) {}
}
