package io.paddock.server.ensemble;

import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.peer.IdentityMarker;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.peer.PeerStatus;
import io.paddock.server.ensemble.peer.Presence;
import io.paddock.server.ensemble.replica.Leadership;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether the ensemble can rely on this server, so that another one may be stopped. A server follows a leader
 * long before that if it has to fetch a snapshot, has lost its data, or is being added.
 *
 * <p>The timer calls {@link #check}. The other methods are thread-safe.
 */
final class Readiness {
    /** A follower has caught up if it applies what its leader has committed within this time. */
    private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Leadership leadership;
    private final RaftNode raft;
    private final PeerChannel peers;
    private final IdentityMarker identity;
    /** The {@link Leadership#sinceNanos} of the period in which this server has caught up. */
    private volatile long caughtUpSinceNanos;

    private Optional<Question> question = Optional.empty();

    /** A request for the leader's commit index, in the period of following that began at {@code sinceNanos}. */
    private record Question(long sinceNanos, long askedNanos, CompletableFuture<Long> committedIndex) {
        /** Returns the index, or one after every entry as long as it is unknown. */
        long answer() {
            return committedIndex.exceptionally(silent -> Long.MAX_VALUE).getNow(Long.MAX_VALUE);
        }
    }

    Readiness(Leadership leadership, RaftNode raft, PeerChannel peers, IdentityMarker identity) {
        this.leadership = leadership;
        this.raft = raft;
        this.peers = peers;
        this.identity = identity;
        this.caughtUpSinceNanos = leadership.sinceNanos() - 1;
    }

    /** Finds out whether this server has caught up since it began to follow. */
    void check() {
        long since = leadership.sinceNanos();
        OptionalInt leader = leadership.leader();
        if (leadership.standing() != Leadership.Standing.FOLLOWING || leader.isEmpty() || since == caughtUpSinceNanos) {
            return;
        }
        long now = System.nanoTime();
        Optional<Question> open = question.filter(asked -> asked.sinceNanos() == since
                && now - asked.askedNanos() < LAG_NANOS
                && !asked.committedIndex().isCompletedExceptionally());
        if (open.isEmpty()) {
            question = Optional.of(new Question(
                    since,
                    now,
                    peers.status(leader.getAsInt())
                            .thenApply(Readiness::committedIn)
                            .toCompletableFuture()));
        } else if (raft.status().appliedIndex() >= open.get().answer()) {
            caughtUpSinceNanos = since;
        }
    }

    /** A leader of an earlier release does not report it. */
    private static long committedIn(PeerStatus status) {
        return status.presence().map(Presence::committedIndex).orElse(-1L);
    }

    /** Returns whether this server leads, or follows without an {@link #obstacle}. */
    boolean isReady() {
        return leadership.standing() != Leadership.Standing.ALONE && obstacle().isEmpty();
    }

    /** Returns why this server is not ready although it follows a leader. */
    Optional<String> obstacle() {
        if (leadership.standing() != Leadership.Standing.FOLLOWING) {
            return Optional.empty();
        }
        if (leadership.sinceNanos() != caughtUpSinceNanos || identity.loss().isPresent()) {
            return Optional.of("this server is catching up with its leader");
        }
        return raft.isMember() ? Optional.empty() : Optional.of("this server is not a member of the ensemble");
    }
}
