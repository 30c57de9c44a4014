package io.paddock.cluster.bench.load;

import java.util.function.Supplier;

/**
 * Creates or reads one session's share of a very large number of znodes. They lie in folders of 1000. With n sessions,
 * each session takes every n-th folder. Owned by the loop's thread.
 */
final class BulkWork implements Work {
    static final int FOLDER_ZNODES = 1000;

    private static final int FLAGS_PERSISTENT = 0;
    private static final int STAT_BYTES = 68;
    private static final int REPLY_HEAD_BYTES = 16;

    private final String root;
    private final int znodes;
    private final int sessions;
    private final Supplier<byte[]> value;
    private final boolean isReading;
    private int folder;
    private int inFolder;
    private byte[] folderPrefix;
    private byte[] znodePrefix;
    private long wrongLengths;

    private BulkWork(String root, int znodes, int sessions, int session, Supplier<byte[]> value, boolean isReading) {
        this.root = root;
        this.znodes = znodes;
        this.sessions = sessions;
        this.value = value;
        this.isReading = isReading;
        enter(session);
    }

    /** Returns work that creates the folders and znodes. */
    static BulkWork creating(String root, int znodes, int sessions, int session, Supplier<byte[]> value) {
        return new BulkWork(root, znodes, sessions, session, value, false);
    }

    /** Returns work that reads the znodes and compares the lengths of their data. */
    static BulkWork reading(String root, int znodes, int sessions, int session, byte[] value) {
        return new BulkWork(root, znodes, sessions, session, () -> value, true);
    }

    private void enter(int newFolder) {
        folder = newFolder;
        inFolder = isReading ? 0 : -1;
        folderPrefix = Keyspace.bytes(root + "/p");
        znodePrefix = Keyspace.bytes(root + "/p" + newFolder + "/n");
    }

    @Override
    public Kind next(RequestBuffer out, int xid) {
        if (inFolder == FOLDER_ZNODES) {
            enter(folder + sessions);
        }
        long number = (long) folder * FOLDER_ZNODES + Math.max(0, inFolder);
        if (number >= znodes) {
            return Kind.NOTHING;
        }
        int place = inFolder++;
        if (place < 0) {
            out.create(xid, folderPrefix, folder, value.get(), FLAGS_PERSISTENT);
            return Kind.OTHER;
        }
        if (isReading) {
            out.getData(xid, znodePrefix, number, false);
            return Kind.READ;
        }
        out.create(xid, znodePrefix, number, value.get(), FLAGS_PERSISTENT);
        return Kind.WRITE;
    }

    @Override
    public void replied(Kind kind, int error, int bytes) {
        if (kind == Kind.READ
                && error == 0
                && bytes != REPLY_HEAD_BYTES + Integer.BYTES + value.get().length + STAT_BYTES) {
            wrongLengths++;
        }
    }

    /** Returns how many replies had another length than the written data. */
    long wrongLengths() {
        return wrongLengths;
    }
}
