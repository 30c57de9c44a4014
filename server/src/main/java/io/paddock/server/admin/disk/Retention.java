package io.paddock.server.admin.disk;

import io.paddock.raft.RaftNode;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.config.PastSettings;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.past.Base;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.session.Owner;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the files of the past expire on a server whose log grows too slowly for snapshots. A write gets a checkpoint
 * within {@link PastSettings#stepMs}, and Raft gives up its log before a checkpoint once that is the beginning of the past.
 * Owned by one thread.
 */
final class Retention {

    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    /** Each checkpoint keeps its own copy of a rewritten store, so only one below this part of the limit is rewritten. */
    private static final int REWRITTEN_PARTS = 64;

    /** To a clock that is far ahead, every write is overdue. */
    private static final int CHECKPOINTS_IN_A_STEP_MAX = 30;

    private final RaftNode raft;
    private final PastKeeper past;
    private final PastSettings settings;
    private final SnapshotFiles snapshots;
    private final PublishedState published;
    private final LogMarks marks;

    /** The state at the last checkpoint. */
    private Position covered = Position.START;

    private final UncoveredWrites uncovered = new UncoveredWrites();
    private long releasedIndex = -1;
    private boolean isReleasing;
    private long nextCheckpointNanos = System.nanoTime();

    Retention(Replication replication, Membership membership, PublishedState published) {
        this.raft = replication.raft();
        this.past = replication.past();
        this.settings = past.settings();
        this.snapshots = membership.snapshots();
        this.published = published;
        this.marks = new LogMarks(replication.batcher(), new Owner(membership.id(), 0));
    }

    /** After a downtime that is longer than the past, lets it begin at the stored state. Call this before Raft starts. */
    void skipDowntime(DiskSpace space) throws IOException {
        Position stored = published.machine().position();
        if (settings.isOn()
                && stored.zxid() > 0
                && stored.timeMs() < System.currentTimeMillis() - settings.spanMs()
                && hasLogUpTo(stored.index())
                && space.hasRoomForSnapshot()) {
            rewriteIfSmall(space);
            Path checkpoint = snapshots.unfinished();
            past.keep(checkpoint, published.read(store -> store.checkpoint(checkpoint)));
            snapshots.discard(checkpoint);
        }
    }

    /** Does the next step, if any is due. The server must have a leader. */
    void step(DiskSpace space) throws IOException, InterruptedException {
        if (marks.isPending() || !space.hasRoomForSnapshot()) {
            return;
        }
        long nowMs = System.currentTimeMillis();
        long expired = expiredIndex(nowMs);
        if (isReleasing) {
            raft.releaseUpTo(releasedIndex);
            isReleasing = false;
        } else if (expired > releasedIndex) {
            isReleasing = hasLogUpTo(expired)
                    || snapshots.newestFirst().stream()
                            .anyMatch(old -> old.position().index() < expired);
            releasedIndex = expired;
            if (isReleasing) {
                raft.endSegment();
                marks.send();
            }
        }
        Position now = published.machine().position();
        if (uncovered.isEmpty() && now.zxid() != covered.zxid()) {
            uncovered.add(now.timeMs());
            past.noteWrite(now.timeMs());
        }
        if (uncovered.haveWaited(settings.stepMs(), nowMs) && System.nanoTime() - nextCheckpointNanos >= 0) {
            nextCheckpointNanos =
                    System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.stepMs()) / CHECKPOINTS_IN_A_STEP_MAX;
            raft.endSegment();
            rewriteIfSmall(space);
            snapshots.requestNewer();
            covered = now;
            uncovered.clear();
        }
    }

    /** Without a past, followers still get half a step to catch up from the log. */
    private long expiredIndex(long nowMs) {
        if (!settings.isOn()) {
            return covered.timeMs() <= nowMs - settings.stepMs() / 2 ? covered.index() : -1;
        }
        return past.oldest()
                .filter(base -> base.timeMs() <= nowMs - settings.spanMs())
                .map(Base::index)
                .orElse(-1L);
    }

    private boolean hasLogUpTo(long index) throws IOException {
        return past.files().log().firstLive().orElse(Long.MAX_VALUE) <= index;
    }

    private void rewriteIfSmall(DiskSpace space) {
        if (space.store().tableBytes() <= settings.bytesMax() / REWRITTEN_PARTS
                && space.hasRoomToRewrite()
                && !published.read(StateStore::rewrite)) {
            LOG.debug("a reader keeps the deleted records of the store until the next checkpoint");
        }
    }
}
