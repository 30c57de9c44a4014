package io.paddock.backupfile;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The stat of a znode in a backup, with the fields and the encoding of ZooKeeper's files.
 *
 * @param childCreates the number of children ever created
 * @param owner the session of an ephemeral, or the mark of a container or a TTL znode
 */
public record SavedStat(
        long czxid,
        long mzxid,
        long ctimeMs,
        long mtimeMs,
        int version,
        int childCreates,
        int aversion,
        long owner,
        long pzxid) {
    /** The length of the encoding. */
    public static final int BYTES = 60;

    /** Decodes a stat. */
    public static SavedStat read(ByteBuffer in) {
        return new SavedStat(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getLong(),
                in.getLong());
    }

    /** Encodes the stat. */
    public void write(DataOutput out) throws IOException {
        out.writeLong(czxid);
        out.writeLong(mzxid);
        out.writeLong(ctimeMs);
        out.writeLong(mtimeMs);
        out.writeInt(version);
        out.writeInt(childCreates);
        out.writeInt(aversion);
        out.writeLong(owner);
        out.writeLong(pzxid);
    }
}
