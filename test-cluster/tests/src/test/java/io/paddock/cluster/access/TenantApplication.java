package io.paddock.cluster.access;

import java.io.Closeable;

/** A running application with several sessions, which holds ephemerals and watches. Owned by the test's thread. */
interface TenantApplication extends Closeable {
    /** Waits until the application has created its root, has taken what it holds, and watches. */
    void awaitStart() throws Exception;

    /** Writes a new name, awaits it in every watch, and checks that the application still has what it holds. */
    void work(String name) throws Exception;

    /**
     * Asks for the data, the children and the stat of a znode, by its path from the root of the ensemble. Returns three
     * words, each {@code ok} or {@code NoAuth}.
     */
    String read(String path) throws Exception;

    /** Gives up what the application holds, and waits until its other session has noticed that. */
    void release() throws Exception;
}
