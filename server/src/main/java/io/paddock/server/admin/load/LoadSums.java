package io.paddock.server.admin.load;

import io.paddock.server.metrics.Load;
import java.util.Map;

/** The load of some time, in all, by session and by subtree. Not thread-safe. */
final class LoadSums {
    private final LoadTable<Long> clients = new LoadTable<>();
    private final LoadTable<String> subtrees = new LoadTable<>();
    private final LoadTable<Cause> causes = new LoadTable<>();
    private Load total = Load.NONE;

    /** A session in a subtree. */
    record Cause(String path, long session) implements Comparable<Cause> {
        @Override
        public int compareTo(Cause other) {
            return path.equals(other.path) ? Long.compare(session, other.session) : path.compareTo(other.path);
        }
    }

    void addClient(long session, Load load) {
        total = total.plus(load);
        clients.add(session, load);
    }

    /** Counts a load for a path and its ancestors. The root counts only its own, and an empty path none. */
    void addPath(long session, String path, Load load) {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            addSubtree(session, path.substring(0, slash), load);
        }
        if (!path.isEmpty()) {
            addSubtree(session, path, load);
        }
    }

    private void addSubtree(long session, String path, Load load) {
        subtrees.add(path, load);
        causes.add(new Cause(path, session), load);
    }

    /** Adds the sums of a time as rates. */
    void addRates(LoadSums other, double seconds) {
        total = total.plus(other.total.per(seconds));
        other.clients.sums().forEach((session, load) -> clients.add(session, load.per(seconds)));
        other.subtrees.sums().forEach((path, load) -> subtrees.add(path, load.per(seconds)));
        other.causes.sums().forEach((cause, load) -> causes.add(cause, load.per(seconds)));
    }

    Load total() {
        return total;
    }

    Map<Long, Load> clients() {
        return clients.sums();
    }

    Map<Cause, Load> causes() {
        return causes.sums();
    }

    Map<String, Load> subtrees() {
        return subtrees.sums();
    }
}
