package io.paddock.raft;

import io.paddock.quorum.Voters;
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

    private final Voters current;
    private final Voters previous;
    private final boolean isChanging;

    /**
     * @param current the voters; without any, no set is a quorum
     * @param previous the voters before a membership change that is in progress, otherwise none. A quorum must then be one of both
     */
    public Quorum(Voters current, Voters previous) {
        this.current = current;
        this.previous = previous;
        this.isChanging = !previous.ids().isEmpty();
    }

    /** Returns the quorum of these voters. */
    public static Quorum of(Voters voters) {
        return new Quorum(voters, Voters.NONE);
    }

    /** Returns the quorum of voters without groups. */
    public static Quorum majorityOf(Set<Integer> voters) {
        return of(Voters.of(voters));
    }

    /** Returns the quorum of the members that vote. */
    public static Quorum ofMembers(List<RaftMember> members) {
        return of(RaftMember.votes(members));
    }

    /** Returns the voters, after the membership change if one is in progress. */
    public Voters current() {
        return current;
    }

    /** Returns the voters before the membership change in progress, or none. */
    public Voters previous() {
        return previous;
    }

    /** Returns whether a membership change is in progress. */
    public boolean isChanging() {
        return isChanging;
    }

    /** Returns whether the voters have groups, before or after a change in progress. */
    public boolean hasGroups() {
        return current.hasGroups() || previous.hasGroups();
    }

    /** Returns every voter, even of weight 0, in the order of the ids. */
    public Set<Integer> voters() {
        if (!isChanging) {
            return current.ids();
        }
        Set<Integer> all = new TreeSet<>(current.ids());
        all.addAll(previous.ids());
        return Collections.unmodifiableSet(all);
    }

    /** Returns whether these servers are a quorum. Servers without a vote do not count. */
    public boolean isMetBy(Collection<Integer> servers) {
        return isMetWhere(servers::contains);
    }

    /** Returns whether the voters with this property are a quorum. Allocates nothing. */
    public boolean isMetWhere(IntPredicate property) {
        return current.isQuorumWhere(property) && (!isChanging || previous.isQuorumWhere(property));
    }

    /**
     * Returns whether they are a quorum and also most of the voters. This decides who is right, because weight does not protect a server from corruption or a wrong file.
     */
    public boolean isMetByMostWhere(IntPredicate property) {
        return isMetWhere(property)
                && new Quorum(Voters.of(current.ids()), Voters.of(previous.ids())).isMetWhere(property);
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
        long highest = current.highestReached(valueOfVoter);
        return isChanging ? Math.min(highest, previous.highestReached(valueOfVoter)) : highest;
    }

    /** Returns how many of the running servers may fail, whichever they are. Negative if they are no quorum. */
    public int failuresTolerated(Collection<Integer> running) {
        int spare = current.failuresTolerated(running::contains);
        return isChanging ? Math.min(spare, previous.failuresTolerated(running::contains)) : spare;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quorum that && current.equals(that.current) && previous.equals(that.previous);
    }

    @Override
    public int hashCode() {
        return 31 * current.hashCode() + previous.hashCode();
    }

    @Override
    public String toString() {
        return (hasGroups() ? "a quorum of " : "a majority of ")
                + current
                + (isChanging() ? " and of " + previous : "");
    }
}
