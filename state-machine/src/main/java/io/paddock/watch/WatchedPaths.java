package io.paddock.watch;

import io.paddock.compact.Texts;
import java.util.List;

/**
 * The paths that a client watches. Immutable.
 *
 * @param watcher the client
 * @param own the paths that no other client watches
 * @param shared the paths that other clients may watch, too
 */
public record WatchedPaths<W>(W watcher, List<Texts> own, List<String> shared) {

    /** Copies the lists. */
    public WatchedPaths {
        own = List.copyOf(own);
        shared = List.copyOf(shared);
    }

    /** Returns the number of paths. */
    public int size() {
        return own.stream().mapToInt(Texts::size).sum() + shared.size();
    }

    /** Returns whether there are no paths. */
    public boolean isEmpty() {
        return own.isEmpty() && shared.isEmpty();
    }
}
