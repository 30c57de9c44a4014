package io.paddock.machine;

import io.paddock.session.Session;
import io.paddock.session.SessionIndex;
import io.paddock.session.SessionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The sessions as the requests of an entry see them: the published state with the changes of earlier requests in the
 * same entry. Only for the apply thread.
 */
final class SessionOverlay {

    private static final List<String> NO_PATHS = List.of();

    private final SessionTable published;
    private final SessionIndex<Session> changed = new SessionIndex<>(Session.ABSENT);

    /** Paths where the entry created ephemerals. Some may be deleted again. */
    private final SessionIndex<List<String>> created = new SessionIndex<>(NO_PATHS);

    SessionOverlay(SessionTable published) {
        this.published = published;
    }

    /** Forgets the entry's changes after they are published. */
    void clear() {
        changed.clear();
        created.clear();
    }

    /** Returns the session, or {@link Session#ABSENT}. */
    Session find(long id) {
        return changed.size() > 0 && changed.contains(id) ? changed.get(id) : published.find(id);
    }

    void put(Session session) {
        changed.put(session.id(), session);
    }

    void end(long id) {
        changed.put(id, Session.ABSENT);
    }

    void noteEphemeral(long id, String path) {
        created.getOrPut(id, ArrayList::new).add(path);
    }

    /**
     * Paths where a session may have an ephemeral, in order. Some may be deleted.
     *
     * @param isAll false if more paths follow
     */
    record Ephemerals(Iterable<String> paths, boolean isAll) {}

    /** Returns as many of the session's first paths as {@code costMax} pays for, and at least one. */
    Ephemerals ephemerals(long id, long costMax) {
        List<String> fresh = created.get(id);
        if (fresh.isEmpty()
                && Cost.ofZnodes(published.ephemeralCount(id), published.ephemeralPathBytes(id)) <= costMax) {
            return new Ephemerals(published.ephemerals(id), true);
        }
        FirstPaths first = new FirstPaths(costMax);
        published.ephemeralPaths(id).forEach(first::add);
        fresh.forEach(first::add);
        return new Ephemerals(first.paths, first.leftOut.isEmpty());
    }

    /** Keeps the first of some paths. The result does not depend on the order in which they come. */
    private static final class FirstPaths {

        private final TreeSet<String> paths = new TreeSet<>();
        private long costLeft;

        /** The first path that does not fit, or an empty text. */
        private String leftOut = "";

        FirstPaths(long costMax) {
            costLeft = costMax;
        }

        void add(String path) {
            if ((leftOut.isEmpty() || path.compareTo(leftOut) < 0) && paths.add(path)) {
                costLeft -= Cost.ofZnode(path);
                while (costLeft < 0 && paths.size() > 1) {
                    leftOut = paths.pollLast();
                    costLeft += Cost.ofZnode(leftOut);
                }
            }
        }
    }
}
