package io.paddock.server.ensemble.admission;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The peers whose last status has shown a release before 0.7.0. This server exchanges nothing with them. Thread-safe. */
public final class OutdatedPeers {
    private final Map<Integer, Long> incarnations = new ConcurrentHashMap<>();

    /** Records an outdated start of a peer. Returns whether that start is news. */
    public boolean add(int peer, long incarnation) {
        return !Objects.equals(incarnations.put(peer, incarnation), incarnation);
    }

    /** Records that a peer has answered with a supported release. */
    public void remove(int peer) {
        incarnations.remove(peer);
    }

    boolean contains(int peer) {
        return incarnations.containsKey(peer);
    }

    /** Returns whether this very start is outdated. A later one may have been upgraded, so it must be able to connect. */
    public boolean containsStart(int peer, long incarnation) {
        return Objects.equals(incarnations.get(peer), incarnation);
    }
}
