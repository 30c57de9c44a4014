package io.paddock.shell.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.Watcher.Event.EventType;

/**
 * The user's watches that have not been triggered, so that a new session can set them again.
 *
 * <p>The client restores watches after a lost connection, but not after an expired session. Thread-safe.
 */
final class WatchRegistry {
    /** A watch. */
    record Entry(String path, ShellWatchKind kind) {}

    @GuardedBy("this")
    private final Set<Entry> entries = new LinkedHashSet<>();

    synchronized void add(String path, ShellWatchKind kind) {
        entries.add(new Entry(path, kind));
    }

    synchronized void remove(String path, Collection<ShellWatchKind> kinds) {
        entries.removeIf(entry -> entry.path().equals(path) && kinds.contains(entry.kind()));
    }

    synchronized void fired(String path, EventType type) {
        entries.removeIf(entry -> entry.path().equals(path) && entry.kind().isSpentBy(type));
    }

    synchronized void clear() {
        entries.clear();
    }

    synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }
}
