package io.paddock.store;

import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;

/** Changes a state that is being built, outside the log, and keeps its digest right. Its methods may wait for the disk. */
public interface StateEditor {

    /** Returns a znode, or {@link Znode#ABSENT}. */
    Znode znode(String path);

    /** Returns the data of a znode that exists. */
    Bytes data(String path);

    /** Replaces the stat and the data of a znode that exists. */
    void replace(String path, ZnodeStat stat, Bytes data);

    /** Adds the last applied batch of a server that has none yet. */
    void addOrigin(int server, long incarnation, long sequence);
}
