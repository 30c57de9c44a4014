package io.paddock.server.storage.backup;

import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;

/** The tree that holds an upload, and that a restore replaces. Its methods may wait for the disk. */
public interface CurrentTree {

    /** Returns a znode, or {@link Znode#ABSENT}. */
    Znode znode(String path);

    /** Returns the data of a znode that existed a moment ago. */
    Bytes data(String path);

    /** Returns the tree in a store, for the apply thread only. */
    static CurrentTree in(StateStore store) {
        return new CurrentTree() {
            @Override
            public Znode znode(String path) {
                return store.znode(path);
            }

            @Override
            public Bytes data(String path) {
                return store.data(path);
            }
        };
    }
}
