package io.paddock.backupfile;

import java.util.List;

/**
 * A znode in a backup.
 *
 * @param data its data, or null
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SavedZnode(String path, byte[] data, SavedStat stat, List<SavedAclEntry> acl) {
    /** The top byte of the owner of a TTL znode. */
    private static final long TTL = 0xff;

    private static final int TOP_BYTE = 56;

    public SavedZnode {
        acl = List.copyOf(acl);
    }

    /** Returns whether a session owns it. The owner field also marks containers and TTL znodes. */
    public boolean isEphemeral() {
        long owner = stat.owner();
        return owner != 0 && owner != Long.MIN_VALUE && owner >>> TOP_BYTE != TTL;
    }

    /** Returns the length of the data. */
    public int length() {
        return data == null ? 0 : data.length;
    }
}
