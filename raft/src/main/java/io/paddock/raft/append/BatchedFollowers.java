package io.paddock.raft.append;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Determines which followers may get new entries slightly later and several at a time: those that no majority needs at
 * the moment, and that have no clients. This saves work and disk writes, because each separately sent entry costs as
 * much as several together.
 *
 * <p>The needed followers are determined again for each entry, by the ends of their logs. A follower that falls behind
 * or fails is no longer counted, and another one that was waiting gets everything at once. Thread-safe. See
 * docs/decisions/0009.
 */
final class BatchedFollowers {

    private final List<Follower> followers = new CopyOnWriteArrayList<>();

    /** The current state of a follower. */
    interface Follower {

        /** Returns its id. If two followers are equally good, the lower id is preferred. */
        int id();

        /** Returns whether it counts for a majority. */
        boolean isVoter();

        /** Returns whether it has clients, as far as known. */
        boolean hasClients();

        /** Returns whether it has failed since its last reply. */
        boolean hasFailed();

        /** Returns the last entry that it has acknowledged. */
        long matchIndex();
    }

    /** Adds a follower. */
    void add(Follower follower) {
        followers.add(follower);
    }

    /** Removes a follower. */
    void remove(Follower follower) {
        followers.remove(follower);
    }

    /**
     * Returns whether this follower may wait.
     *
     * @param neededCount the number of followers that form a majority with the leader
     */
    boolean include(Follower one, int neededCount) {
        if (one.hasClients() || one.hasFailed()) {
            return false;
        }
        // No stream, because this runs several times per write.
        int preferredCount = 0;
        for (Follower other : followers) {
            preferredCount += isPreferred(other, one) ? 1 : 0;
        }
        return preferredCount >= neededCount || !one.isVoter();
    }

    private static boolean isPreferred(Follower other, Follower one) {
        return (other.hasClients() || other.id() < one.id())
                && other.matchIndex() >= one.matchIndex()
                && !other.hasFailed()
                && other.isVoter();
    }
}
