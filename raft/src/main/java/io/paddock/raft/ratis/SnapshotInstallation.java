package io.paddock.raft.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.Checkpoint;
import io.paddock.raft.CheckpointSource;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.SnapshotFiles;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.storage.MembersFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches another server's snapshot when the leader's log begins after the last entry of this one.
 *
 * <pre>
 *   IDLE ── offer ──► FETCHING ── all is on disk ──► FETCHED ── Ratis begins again from it ──► IDLE
 *     ▲                   │                             │
 *     └───── failed ──────┴──── the log has brought it ─┘
 * </pre>
 *
 * <p>A leader's offer begins this, and names the members. A snapshot that is newer than its offer may contain a change of them, so it waits for the next
 * offer of any leader. Nothing else that a leader does is needed to end it. Ratis does not know of it and accepts entries all the time.
 * The snapshot replaces log and state while Ratis is closed, in the same way as after a crash ({@link #complete}).
 *
 * <p>Any thread; guarded by this.
 */
public final class SnapshotInstallation {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstallation.class);

    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        IDLE,
        FETCHING,
        FETCHED
    }

    /**
     * A leader's log begins at an entry that this server may lack.
     *
     * @param leader its id
     * @param term its term
     * @param first the first entry in its log
     * @param lastIndex the last entry in its log
     * @param members the newest entry with members that it has
     */
    record Offer(int leader, long term, LogPosition first, long lastIndex, LogEntryProto members) {}

    /** The answer to a leader. */
    enum Answer {
        /** The leader can continue with its log: this server has the entry before. */
        HAS_LOG,
        /** The leader's log reaches back to the beginning. */
        NEEDS_NONE,
        /** This server is about to have a snapshot. */
        IN_PROGRESS
    }

    /** A complete snapshot in a directory that the next start would remove. */
    private record Fetched(Path directory, LogPosition position, Offer offer) {

        /** Whether the leader had all entries of the snapshot when it named the members. */
        boolean hasMembers() {
            return offer.term() >= position.term() && offer.lastIndex() >= position.index();
        }

        Fetched with(Offer later) {
            return hasMembers() ? this : new Fetched(directory, position, later);
        }
    }

    private final SnapshotFiles snapshots;
    private final CheckpointSource source;
    private final Runnable onFetched;

    @GuardedBy("this")
    private State state = State.IDLE;

    @GuardedBy("this")
    private Optional<Fetched> fetched = Optional.empty();

    /** The offer that this server declined because it has the entry before the leader's first one. */
    @GuardedBy("this")
    private Optional<Offer> gap = Optional.empty();

    @GuardedBy("this")
    private OptionalLong failedNanos = OptionalLong.empty();

    /** @param onFetched runs when {@link #isFetched} may have become true; any thread */
    public SnapshotInstallation(SnapshotFiles snapshots, CheckpointSource source, Runnable onFetched) {
        this.snapshots = snapshots;
        this.source = source;
        this.onFetched = onFetched;
    }

    /** Answers an offer of the leader. This server has the same entries as the leader up to {@code held}, and perhaps beyond. */
    synchronized Answer offered(Offer offer, long held) {
        fetched = fetched.map(waiting -> waiting.with(offer));
        long first = offer.first().index();
        if (held >= first && held >= 0) {
            return Answer.HAS_LOG;
        }
        if (first <= 0) {
            return Answer.NEEDS_NONE;
        }
        if (held == first - 1 && !isKnownGap(offer)) {
            // The leader may still know the term of the entry before its first one, and can continue then. Otherwise it
            // offers the snapshot again.
            gap = Optional.of(offer);
            return Answer.HAS_LOG;
        }
        if (state == State.IDLE && !isPausing()) {
            fetch(offer);
        }
        return Answer.IN_PROGRESS;
    }

    @GuardedBy("this")
    private boolean isKnownGap(Offer offer) {
        return gap.isPresent()
                && gap.get().leader() == offer.leader()
                && gap.get().first().equals(offer.first());
    }

    @GuardedBy("this")
    private boolean isPausing() {
        return failedNanos.isPresent() && System.nanoTime() - failedNanos.getAsLong() < PAUSE_AFTER_FAILURE_NANOS;
    }

    @GuardedBy("this")
    private void fetch(Offer offer) {
        state = State.FETCHING;
        LOG.info("the log of leader {} begins at {}: fetching its snapshot", offer.leader(), offer.first());
        Path target = snapshots.unfinished();
        // isFetched() returns the outcome.
        CompletionStage<Object> _ = source.fetch(offer.leader(), target)
                .handleAsync(
                        (position, failure) -> {
                            finish(offer, target, position, failure);
                            return null;
                        },
                        task -> new Thread(task, "raft-snapshot-fetched").start());
    }

    private void finish(Offer offer, Path target, Optional<LogPosition> position, Throwable failure) {
        if (failure != null) {
            fail(
                    target,
                    "could not fetch the snapshot of server " + offer.leader() + ": " + RatisTypes.unwrapped(failure));
        } else if (position.isEmpty()) {
            fail(target, "server " + offer.leader() + " has no snapshot");
        } else {
            synchronized (this) {
                state = State.FETCHED;
                fetched = Optional.of(new Fetched(target, position.get(), offer));
                failedNanos = OptionalLong.empty();
            }
            onFetched.run();
        }
    }

    private void fail(Path target, String reason) {
        LOG.warn("{}", reason);
        discard(target);
        synchronized (this) {
            state = State.IDLE;
            failedNanos = OptionalLong.of(System.nanoTime());
        }
    }

    /** The next start removes files that cannot be removed now. */
    private void discard(Path target) {
        try {
            snapshots.discard(target);
        } catch (IOException e) {
            LOG.warn("could not remove {}; check its permissions", target, e);
        }
    }

    /** Whether a snapshot has arrived, with its members, that goes beyond {@code held}, as in {@link #offered}. One that does not is discarded. */
    public boolean isFetched(long held) {
        Fetched unneeded;
        synchronized (this) {
            if (fetched.isEmpty()) {
                return false;
            }
            if (fetched.get().position().index() > held) {
                return fetched.get().hasMembers();
            }
            unneeded = take();
            // A leader whose snapshot ends with the last entry of this log knows the term of that entry, so it can
            // continue now. Without another write, its next snapshot would be the same one.
            gap = Optional.empty();
        }
        LOG.info("discarding the snapshot at {}: the log has the same entries", unneeded.position());
        // The role thread must not wait for the disk.
        new Thread(() -> discard(unneeded.directory()), "raft-snapshot-discarded").start();
        return false;
    }

    @GuardedBy("this")
    private Fetched take() {
        Fetched taken = fetched.orElseThrow();
        fetched = Optional.empty();
        state = State.IDLE;
        return taken;
    }

    /** Has the fetched snapshot, if any, replace log and state at the next {@link #complete}. While Ratis is closed. */
    public void keep() throws IOException {
        Fetched ready;
        synchronized (this) {
            if (fetched.filter(Fetched::hasMembers).isEmpty()) {
                return;
            }
            ready = take();
        }
        attachMembers(
                new Checkpoint(ready.directory(), ready.position()),
                ready.offer().members());
        snapshots.receive(ready.directory(), ready.position());
    }

    /** A later entry with members counts as part of the snapshot: Ratis would forget it with the next entry otherwise. */
    static void attachMembers(Checkpoint snapshot, LogEntryProto offered) throws IOException {
        LogEntryProto members = offered.toBuilder()
                .setIndex(Math.min(offered.getIndex(), snapshot.position().index()))
                .build();
        DurableFiles.replace(snapshot.directory().resolve(SnapshotFiles.MEMBERS), MembersFile.encode(members));
    }

    /**
     * Replaces the log by the snapshot that {@link #keep} left, perhaps in an earlier process. Log and state stay if they hold the snapshot's last
     * entry: then they hold all that the snapshot does, and perhaps entries after it that this server has acknowledged.
     *
     * <p>Before Ratis starts. The state is replaced afterwards, like any state that is behind the newest snapshot.
     */
    static void complete(SnapshotFiles snapshots, Path logDirectory, LogPosition applied) throws IOException {
        Optional<Checkpoint> received = snapshots.received();
        if (received.isEmpty()) {
            return;
        }
        LogPosition position = received.get().position();
        boolean isOld = applied.includes(position.index())
                || snapshots
                        .newest()
                        .filter(own -> own.position().includes(position.index()))
                        .isPresent();
        if (isOld || LogFiles.holds(logDirectory, position)) {
            snapshots.discardReceived();
            return;
        }
        LOG.info("the snapshot at {} replaces the log", position);
        LogFiles.deleteAll(logDirectory);
        Path members = received.get().directory().resolve(SnapshotFiles.MEMBERS);
        if (DurableFiles.exists(members)) {
            Files.createDirectories(logDirectory);
            new MetadataFiles(logDirectory).replaceMembers(MetadataFiles.membersIn(members));
            Files.delete(members);
        }
        snapshots.finishReceived();
    }
}
