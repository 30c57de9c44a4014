package io.paddock.raft.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.LogPosition;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A voter's promise to support one candidate after the leader is lost. All voters notice the loss at the same moment.
 * Each promises its support to one of them, possibly itself, so that they do not compete and lose an election timeout.
 *
 * <p>The promise only saves time: the leader is elected by Raft's votes. It expires, so a candidate that dies does not
 * block others.
 */
final class LeaderLossVote {

    /** Longer than the wait for replies to a claim. */
    static final long PROMISE_MS = 500;

    private final int self;

    @GuardedBy("this")
    private Optional<Claim> promised = Optional.empty();

    @GuardedBy("this")
    private long promisedMs;

    /**
     * A server that wants to succeed the leader of a term, of which there is at most one.
     *
     * @param last the end of its log
     */
    record Claim(int candidate, long term, LogPosition last) {

        /** Returns whether this claim takes precedence: the one with the longer log, or else with the lower id. */
        boolean outranks(Claim other) {
            int order = compare(last, other.last);
            return order > 0 || (order == 0 && candidate < other.candidate);
        }
    }

    /**
     * A voter's view.
     *
     * @param isFollower whether it is neither the leader nor a candidate
     * @param leader the leader of the term, if known
     * @param last the end of its log
     */
    record View(boolean isFollower, OptionalInt leader, long term, LogPosition last) {}

    LeaderLossVote(int self) {
        this.self = self;
    }

    /**
     * Returns why a voter with this view cannot support the claim against a dead leader, regardless of the leader's state.
     * Empty if it can.
     */
    static Optional<String> objection(Claim claim, View view) {
        if (!view.isFollower()) {
            return Optional.of("this server is not a voting follower");
        }
        if (view.term() != claim.term()) {
            return Optional.of("this server is in term " + view.term() + ", not in " + claim.term());
        }
        if (view.leader().isEmpty()) {
            return Optional.of("this server knows of no leader of term " + claim.term());
        }
        if (isLonger(view.last(), claim.last())) {
            return Optional.of("this server's log is longer: it ends at " + view.last());
        }
        return Optional.empty();
    }

    /** Returns whether a voter with the first log refuses a candidate with the second. */
    static boolean isLonger(LogPosition own, LogPosition other) {
        return compare(own, other) > 0;
    }

    private static int compare(LogPosition left, LogPosition right) {
        int terms = Long.compare(left.term(), right.term());
        return terms != 0 ? terms : Long.compare(left.index(), right.index());
    }

    /** Promises to support the claim of this or another server. Returns false if another claim has the promise. */
    synchronized boolean promise(Claim claim, long nowMs) {
        boolean isFree = promised.isEmpty() || nowMs - promisedMs > PROMISE_MS;
        if (!isFree && !yieldsTo(promised.get(), claim)) {
            return false;
        }
        promised = Optional.of(claim);
        promisedMs = nowMs;
        return true;
    }

    private boolean yieldsTo(Claim held, Claim claim) {
        return held.candidate() == claim.candidate()
                || held.term() != claim.term()
                || (held.candidate() == self && claim.outranks(held));
    }

    /** Returns whether the last promise was to this successor of the leader of this term, however old it is. */
    synchronized boolean wasPromisedTo(int candidate, long term) {
        return promised.filter(claim -> claim.candidate() == candidate && claim.term() == term)
                .isPresent();
    }

    /** Returns whether this server's own claim still has its promise. Another claim may have taken precedence. */
    synchronized boolean holds(Claim claim, long nowMs) {
        return promised.equals(Optional.of(claim)) && nowMs - promisedMs <= PROMISE_MS;
    }
}
