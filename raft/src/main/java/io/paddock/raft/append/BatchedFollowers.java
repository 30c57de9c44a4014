package io.paddock.raft.append;

import io.paddock.raft.Quorum;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines which followers may get new entries slightly later and several at a time: those that no majority needs at
 * the moment, and that have no clients. This saves work and disk writes, because each separately sent entry costs as
 * much as several together.
 *
 * <p>The needed followers are determined again for each entry, by the ends of their logs. A follower that falls behind
 * or fails is no longer counted, and another one that was waiting gets everything at once. Thread-safe.
 */
final class BatchedFollowers {

    /** Replaced on each change. An array, because it is searched several times per write. */
    private volatile Follower[] followers = {};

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
    synchronized void add(Follower follower) {
        followers = Stream.concat(Stream.of(followers), Stream.of(follower)).toArray(Follower[]::new);
    }

    /** Removes a follower. */
    synchronized void remove(Follower follower) {
        followers =
                Stream.of(followers).filter(other -> !other.equals(follower)).toArray(Follower[]::new);
    }

    /** Returns a test of whether this follower may wait at the moment. The test allocates nothing. */
    Predicate<Quorum> mayWait(Follower one, int leader) {
        IntPredicate goesFirst = voter -> voter == leader || isPreferred(voter, one);
        return quorum -> !one.hasClients()
                && !one.hasFailed()
                && !quorum.isChanging()
                && (quorum.isMetWhere(goesFirst) || !one.isVoter());
    }

    private boolean isPreferred(int voter, Follower one) {
        for (Follower other : followers) {
            if (other.id() == voter) {
                return (other.hasClients() || other.id() < one.id())
                        && other.matchIndex() >= one.matchIndex()
                        && !other.hasFailed();
            }
        }
        return false;
    }
}
