package io.paddock.machine;

import io.paddock.tree.Bytes;
import io.paddock.tree.StateDigest;
import io.paddock.tree.Znode;

/** A path that an entry has looked at: its published znode, if any, and the decided one. */
final class Pending {

    final String path;

    /** The znode as published before the entry. */
    final Znode stored;

    /** The znode as decided so far. */
    private Znode znode;

    /** The data as decided so far. If {@link #dataVersion} is 0, the data is unchanged and only in the store. */
    private Bytes data = Bytes.NULL;

    private int dataVersion;

    /** The znode before the step with the number {@link #touchedBy}. */
    private Znode before;

    private Bytes dataBefore = Bytes.NULL;
    private int dataVersionBefore;
    private long touchedBy;

    /** The last step that has paid for this znode. */
    private long paidBy;

    /** The znode's part of the digest after the last finished step. */
    private long share;

    private boolean hasShare;
    private long pathHash;

    Pending(String path, Znode stored) {
        this.path = path;
        this.stored = stored;
        znode = stored;
        before = stored;
    }

    boolean exists() {
        return znode.exists();
    }

    Znode znode() {
        return znode;
    }

    /** Returns whether the data is unchanged, so that only the store has it. */
    boolean hasDataInStore() {
        return dataVersion == 0;
    }

    /** Returns the data, if it has changed. */
    Bytes data() {
        return data;
    }

    Znode before() {
        return before;
    }

    boolean hasOtherData() {
        return dataVersion != dataVersionBefore;
    }

    /** Returns whether the step looks at this znode for the first time. */
    boolean isFirstLookOf(long step) {
        boolean isFirst = paidBy != step;
        paidBy = step;
        return isFirst;
    }

    /** Changes the znode. Returns whether this is the first change in the step. */
    boolean become(Znode newZnode, long step) {
        boolean isFirst = touchedBy != step;
        if (isFirst) {
            touchedBy = step;
            before = znode;
            dataBefore = data;
            dataVersionBefore = dataVersion;
        }
        znode = newZnode;
        return isFirst;
    }

    /** Changes the znode and its data. Returns whether this is the first change in the step. */
    boolean become(Znode newZnode, Bytes newData, long step) {
        boolean isFirst = become(newZnode, step);
        data = newData;
        dataVersion++;
        return isFirst;
    }

    /** Restores the znode as it was before the step. */
    void rollBack() {
        znode = before;
        data = dataBefore;
        dataVersion = dataVersionBefore;
    }

    /** Ends the step and returns its change of the digest. */
    long digestChange() {
        long last = hasShare ? share : shareOf(before);
        share = shareOf(znode);
        hasShare = true;
        return share - last;
    }

    private long shareOf(Znode of) {
        if (!of.exists()) {
            return 0;
        }
        if (pathHash == 0) {
            pathHash = StateDigest.ofText(path);
        }
        return StateDigest.ofZnode(pathHash, of);
    }
}
