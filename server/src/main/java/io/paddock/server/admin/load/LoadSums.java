package io.paddock.server.admin.load;

import io.paddock.server.metrics.Load;
import java.util.Map;

/** The load of some time, in all, by session and by subtree. Not thread-safe. */
final class LoadSums {
    private final LoadTable<Long> clients = new LoadTable<>();
    private final LoadTable<String> subtrees = new LoadTable<>();
    private Load total = Load.NONE;

    void addClient(long session, Load load) {
        total = total.plus(load);
        clients.add(session, load);
    }

    /** Counts a load for a path and its ancestors. The root counts only its own, and an empty path none. */
    void addPath(String path, Load load) {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            subtrees.add(path.substring(0, slash), load);
        }
        if (!path.isEmpty()) {
            subtrees.add(path, load);
        }
    }

    /** Adds the sums of a time as rates. */
    void addRates(LoadSums other, double seconds) {
        total = total.plus(other.total.per(seconds));
        other.clients.sums().forEach((session, load) -> clients.add(session, load.per(seconds)));
        other.subtrees.sums().forEach((path, load) -> subtrees.add(path, load.per(seconds)));
    }

    Load total() {
        return total;
    }

    Map<Long, Load> clients() {
        return clients.sums();
    }

    Map<String, Load> subtrees() {
        return subtrees.sums();
    }
}
