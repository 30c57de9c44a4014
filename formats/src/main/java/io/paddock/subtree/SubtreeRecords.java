package io.paddock.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.backupfile.SavedAclEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the znodes of a page. Each has a byte of flags and its path, and then the stat, the data and the
 * ACL if the flags say so. These parts are encoded as in ZooKeeper's protocol.
 */
public final class SubtreeRecords {

    private static final int LISTED = 1;
    private static final int STAT = 2;
    private static final int DATA = 4;
    private static final int ACL = 8;

    /** Stands for the last ACL before it in this page. */
    private static final int SAME_ACL = 16;

    private static final int STAT_BYTES = 68;
    private static final int FIRST_BYTES = 4096;

    private ByteBuffer out = ByteBuffer.allocate(FIRST_BYTES);
    private @Nullable List<SavedAclEntry> lastAcl;

    /** Adds a znode to the records of a page. */
    public void add(SubtreeRecord record) {
        SubtreeRecord.Stat stat = record.stat();
        List<SavedAclEntry> acl = record.acl();
        boolean isSameAcl = acl != null && acl.equals(lastAcl);
        int flags = (record.isListed() ? LISTED : 0) | (stat == null ? 0 : STAT) | (record.hasData() ? DATA : 0);
        room(1).put((byte) (acl == null ? flags : flags | (isSameAcl ? SAME_ACL : ACL)));
        put(record.path().getBytes(UTF_8));
        if (stat != null) {
            put(stat);
        }
        if (record.hasData()) {
            put(record.data());
        }
        if (acl != null && !isSameAcl) {
            put(acl);
            lastAcl = acl;
        }
    }

    /** Returns the records that were added. */
    public ByteBuffer bytes() {
        return out.duplicate().flip();
    }

    private void put(byte @Nullable [] bytes) {
        if (bytes == null) {
            room(Integer.BYTES).putInt(-1);
        } else {
            room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
        }
    }

    private void put(SubtreeRecord.Stat stat) {
        room(STAT_BYTES)
                .putLong(stat.czxid())
                .putLong(stat.mzxid())
                .putLong(stat.ctimeMs())
                .putLong(stat.mtimeMs())
                .putInt(stat.version())
                .putInt(stat.cversion())
                .putInt(stat.aversion())
                .putLong(stat.owner())
                .putInt(stat.dataLength())
                .putInt(stat.numChildren())
                .putLong(stat.pzxid());
    }

    private void put(List<SavedAclEntry> acl) {
        room(Integer.BYTES).putInt(acl.size());
        for (SavedAclEntry entry : acl) {
            room(Integer.BYTES).putInt(entry.permissions());
            put(entry.scheme().getBytes(UTF_8));
            put(entry.id().getBytes(UTF_8));
        }
    }

    private ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(Math.max(2 * out.capacity(), out.position() + bytes))
                    .put(out.flip());
        }
        return out;
    }

    /** Returns the znodes of a page. Successive znodes with equal ACLs share one list. */
    public static List<SubtreeRecord> decode(ByteBuffer records) {
        ByteBuffer in = records.duplicate();
        List<SubtreeRecord> decoded = new ArrayList<>();
        List<SavedAclEntry> acl = null;
        while (in.hasRemaining()) {
            int flags = in.get();
            String path = text(in);
            SubtreeRecord.Stat stat = (flags & STAT) == 0 ? null : stat(in);
            byte[] data = (flags & DATA) == 0 ? null : data(in);
            acl = (flags & ACL) == 0 ? acl : acl(in);
            decoded.add(new SubtreeRecord(
                    path,
                    (flags & LISTED) != 0,
                    stat,
                    (flags & DATA) != 0,
                    data,
                    (flags & (ACL | SAME_ACL)) == 0 ? null : acl));
        }
        return decoded;
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }

    private static byte @Nullable [] data(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static SubtreeRecord.Stat stat(ByteBuffer in) {
        return new SubtreeRecord.Stat(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getLong(),
                in.getInt(),
                in.getInt(),
                in.getLong());
    }

    private static List<SavedAclEntry> acl(ByteBuffer in) {
        List<SavedAclEntry> entries = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            entries.add(new SavedAclEntry(in.getInt(), text(in), text(in)));
        }
        return List.copyOf(entries);
    }
}
