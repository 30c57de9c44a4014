package io.paddock.raft;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * Says which sets of servers can elect a leader and commit an entry. All counting of voters goes through this type.
 * Immutable.
 */
public final class Quorum {

    private final Set<Integer> current;
    private final Set<Integer> previous;
    // The same as arrays, because a leader counts several times per write.
    private final int[] currentIds;
    private final int[] previousIds;

    /**
     * @param current the voters; without any, no set is a quorum
     * @param previous the voters before a membership change that is in progress, otherwise empty. A quorum then needs a
     *     majority of both
     */
    public Quorum(Set<Integer> current, Set<Integer> previous) {
        this.current = Collections.unmodifiableSet(new TreeSet<>(current));
        this.previous = Collections.unmodifiableSet(new TreeSet<>(previous));
        this.currentIds = ids(this.current);
        this.previousIds = ids(this.previous);
    }

    private static int[] ids(Set<Integer> voters) {
        int[] ids = new int[voters.size()];
        int next = 0;
        for (int voter : voters) {
            ids[next++] = voter;
        }
        return ids;
    }

    /** Returns the quorum of these voters. */
    public static Quorum of(Set<Integer> voters) {
        return new Quorum(voters, Set.of());
    }

    /** Returns the quorum of the members that vote. */
    public static Quorum ofMembers(List<RaftMember> members) {
        return of(RaftMember.voters(members));
    }

    /** Returns the voters, after the membership change if one is in progress, in the order of the ids. */
    public Set<Integer> current() {
        return current;
    }

    /** Returns the voters before the membership change in progress, or none, in the order of the ids. */
    public Set<Integer> previous() {
        return previous;
    }

    /** Returns whether a membership change is in progress. */
    public boolean isChanging() {
        return !previous.isEmpty();
    }

    /** Returns every server whose vote counts, in the order of the ids. */
    public Set<Integer> voters() {
        if (previous.isEmpty()) {
            return current;
        }
        Set<Integer> all = new TreeSet<>(current);
        all.addAll(previous);
        return Collections.unmodifiableSet(all);
    }

    /** Returns whether these servers are a quorum. Servers without a vote do not count. */
    public boolean isMetBy(Collection<Integer> servers) {
        return isMetWhere(servers::contains);
    }

    /** Returns whether the voters with this property are a quorum. Allocates nothing. */
    public boolean isMetWhere(IntPredicate property) {
        return isMajority(currentIds, property) && (!isChanging() || isMajority(previousIds, property));
    }

    private static boolean isMajority(int[] voters, IntPredicate property) {
        int count = 0;
        for (int voter : voters) {
            count += property.test(voter) ? 1 : 0;
        }
        return count > voters.length / 2;
    }

    /** Returns whether every quorum includes one of these servers, so that nothing is decided without them. */
    public boolean meetsEveryQuorum(Collection<Integer> servers) {
        return !isMetWhere(voter -> !servers.contains(voter));
    }

    /** Does the same for the voters before a membership change and for those after it. A leader may use either, or both. */
    public boolean meetsEveryOldAndNewQuorum(Collection<Integer> servers) {
        return of(current).meetsEveryQuorum(servers) && of(previous).meetsEveryQuorum(servers);
    }

    /** Returns the highest value that a quorum has reached, such as a log index, or {@link Long#MIN_VALUE} without voters. */
    public long highestReached(IntToLongFunction valueOfVoter) {
        long highest = Long.MIN_VALUE;
        for (int candidate : voters()) {
            long value = valueOfVoter.applyAsLong(candidate);
            if (value > highest && isMetWhere(voter -> valueOfVoter.applyAsLong(voter) >= value)) {
                highest = value;
            }
        }
        return highest;
    }

    /** Returns how many of the running servers may fail, whichever they are. Negative if they are no quorum. */
    public int failuresTolerated(Collection<Integer> running) {
        int spare = spare(current, running);
        return previous.isEmpty() ? spare : Math.min(spare, spare(previous, running));
    }

    private static int spare(Set<Integer> voters, Collection<Integer> running) {
        return (int) voters.stream().filter(running::contains).count() - voters.size() / 2 - 1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quorum that && current.equals(that.current) && previous.equals(that.previous);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(currentIds) + Arrays.hashCode(previousIds);
    }

    @Override
    public String toString() {
        return "a majority of " + current + (isChanging() ? " and of " + previous : "");
    }
}
