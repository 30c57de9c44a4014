package io.paddock.server.admin.disk;

import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.session.Owner;
import io.paddock.store.Footprint;
import io.paddock.store.StateStore;
import java.io.IOException;

/**
 * Turns deletions into free space. Deleted data stays in the Raft log, in the store's tables, and in the checkpoints
 * that link to those tables. So a snapshot, which flushes the store and releases log and checkpoints, alternates with a
 * compaction until nothing changes. Owned by one thread.
 */
final class SpaceReclaimer {
    private static final long PAUSE_MS = 1_000;
    private static final long MARK_BYTES_MAX = 16 << 10;

    private final RaftNode raft;
    private final PastKeeper past;
    private final LogMarks marks;
    private final Leadership leadership;

    private final PublishedState published;

    private Phase phase = Phase.IDLE;

    private boolean hasCompacted;

    /** The state at the last snapshot. */
    private long zxid = -1;

    private long tableBytes = -1;

    private enum Phase {
        IDLE,
        /** A new checkpoint needs a new log position, so an empty write is on its way. */
        MARKING,
        COMPACTING
    }

    SpaceReclaimer(Replication replication, Owner self, PublishedState published) {
        this.raft = replication.raft();
        this.past = replication.past();
        this.marks = new LogMarks(replication.batcher(), self);
        this.leadership = replication.leadership();

        this.published = published;
    }

    /** Does the next step, if any is needed. Returns the pause before the next one in ms. */
    long step(DiskSpace space) throws IOException, InterruptedException {
        if (space.isTight() && space.needsRoomOf(past.bytes(), temporaryBytes()) && past.shrink()) {
            return 0;
        }
        if (!space.isTight() || !space.hasRoomForSnapshot() || leadership.role() == Leadership.ServingRole.ALONE) {
            return 0;
        }
        return switch (phase) {
            case IDLE -> mark(space);
            case MARKING -> marks.isPending() ? 0 : snapshot(space);
            case COMPACTING -> compact(space);
        };
    }

    private long temporaryBytes() {
        return past.files().data().temporary().stream()
                .mapToLong(DataDirectory::bytesIn)
                .sum();
    }

    private long mark(DiskSpace space) {
        if (published.zxid() == zxid
                && space.store().tableBytes() == tableBytes
                && raft.status().bytesSinceSnapshot() <= space.retainedLogBytes()) {
            // A compaction that did not fit may do so by now.
            return compact(space);
        }

        phase = Phase.MARKING;
        marks.send();
        return 0;
    }

    private long snapshot(DiskSpace space) throws IOException, InterruptedException {
        long before = published.zxid();
        raft.releaseSpace(space.retainedLogBytes());
        past.thin();
        zxid = before;
        long after = published.read(StateStore::footprint).tableBytes();
        // RocksDB may have compacted since the checkpoint, unless the tables have grown by just the empty write.
        long growth = after - space.store().tableBytes();
        tableBytes = growth >= 0 && growth < MARK_BYTES_MAX ? after : -1;
        phase = Phase.COMPACTING;
        return hasCompacted ? PAUSE_MS : 0;
    }

    private long compact(DiskSpace space) {
        phase = Phase.IDLE;
        Footprint after = published.read(store -> {
            store.compact(space.compactionRoomBytes());
            return store.footprint();
        });
        hasCompacted = after.tableBytes() != space.store().tableBytes();
        // Until the next snapshot, the disk holds both the old and the new tables.
        return hasCompacted ? 0 : PAUSE_MS;
    }
}
