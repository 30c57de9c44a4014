package io.paddock.shell.session;

import org.apache.zookeeper.Watcher.Event.EventType;

/** The kinds of watches that a shell can have on a path. */
public enum ShellWatchKind {
    /** Set by reading the data; one-shot. */
    DATA,
    /** Set by checking whether the znode exists; one-shot. */
    EXISTS,
    /** Set by reading the children; one-shot. */
    CHILDREN,
    /** Persistent, for the znode and its list of children. */
    PERSISTENT,
    /** Persistent, for the whole subtree. */
    PERSISTENT_RECURSIVE;

    /** Returns whether an event of this type on the path triggers and removes the watch. */
    boolean isSpentBy(EventType type) {
        return switch (this) {
            case DATA -> type == EventType.NodeDataChanged || type == EventType.NodeDeleted;
            case EXISTS ->
                type == EventType.NodeCreated || type == EventType.NodeDataChanged || type == EventType.NodeDeleted;
            case CHILDREN -> type == EventType.NodeChildrenChanged || type == EventType.NodeDeleted;
            case PERSISTENT, PERSISTENT_RECURSIVE -> false;
        };
    }
}
