package io.paddock.store;

import io.paddock.compact.Texts;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.Optional;

/**
 * The part of the published state that is in memory. No method waits. If a result is empty, the caller must {@link
 * StateStore#load load} it first.
 *
 * <p>Callers hold the publish lock, shared or exclusively, while they use the view and the results of {@link
 * #children}.
 */
public interface ReadView {

    /**
     * A znode with its data.
     *
     * @param data empty if the znode does not exist, or if its data is not in memory
     */
    record Content(Znode znode, Optional<Bytes> data) {}

    /** Returns the znode, {@link Znode#ABSENT} if it does not exist, or empty if it is unknown. */
    Optional<Znode> znode(String path);

    /** Returns the data of an existing znode, or empty if it is not in memory. */
    Optional<Bytes> data(String path);

    /** Returns what {@link #znode} and {@link #data} return, which may take one lookup instead of two. */
    default Optional<Content> content(String path) {
        return znode(path).map(znode -> new Content(znode, znode.exists() ? data(path) : Optional.empty()));
    }

    /** Returns the names of the children of an existing znode, or empty if not all of them are in memory. */
    Optional<Texts> children(String path);
}
