package io.paddock.raft.ratis;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.LogPosition;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.SnapshotFiles;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.SnapshotManagementRequest;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.PurgeTimeout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes checkpoints of the state, and has Ratis purge the log that they replace. The snapshot thread. */
public final class SnapshotMaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotMaker.class);
    private static final long PURGE_TIMEOUT_MS = 60_000;
    private static final long LOOK_MS = 100;

    private final ReplicatedState state;
    private final SnapshotFiles snapshots;
    private final AtomicBoolean isRequested = new AtomicBoolean();

    /** Makes none yet. */
    public SnapshotMaker(ReplicatedState state, SnapshotFiles snapshots) {
        this.state = state;
        this.snapshots = snapshots;
    }

    /**
     * Makes a checkpoint and purges the log.
     *
     * @param callId a number that {@code client} has not used
     */
    public void make(
            RaftServer server, RaftServer.Division division, RatisAdapter adapter, ClientId client, long callId)
            throws IOException, InterruptedException {
        adapter.offer(makeCheckpoint());
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                client, division.getId(), division.getMemberId().getGroupId(), callId, PURGE_TIMEOUT_MS, 1);
        PurgedFiles files = PurgedFiles.hold(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
        long purged = 0;
        try {
            purged = purge(server, division, request);
        } finally {
            files.release(purged);
        }
    }

    /** Requests a checkpoint that the size of the log does not call for. Any thread. */
    public void request() {
        isRequested.set(true);
    }

    /** Makes the requested checkpoint, without purging the log. */
    public void makeIfRequested() throws IOException {
        if (isRequested.getAndSet(false) && state.applied().index() > snapshots.newestIndex()) {
            makeCheckpoint();
        }
    }

    /** The newest checkpoint there is when this returns; a new one if the state is further than the last. */
    private Checkpoint makeCheckpoint() throws IOException {
        Path target = snapshots.unfinished();
        LogPosition position = state.checkpoint(target);
        Optional<Checkpoint> newest = snapshots.newest();
        if (newest.isPresent() && newest.get().position().includes(position.index())) {
            snapshots.discard(target);
            return newest.get();
        }
        return snapshots.finish(target, position);
    }

    /** Up to where the log was purged; 0 if it was not. Ratis may end meanwhile by itself, and answers nobody then. */
    private static long purge(RaftServer server, RaftServer.Division division, SnapshotManagementRequest request)
            throws InterruptedException {
        try {
            CompletableFuture<RaftClientReply> answer = server.snapshotManagementAsync(request);
            for (long waitedMs = 0; division.getInfo().isAlive(); waitedMs += LOOK_MS) {
                if (waitedMs >= PURGE_TIMEOUT_MS) {
                    PurgeTimeout.expire(division);
                }
                try {
                    RaftClientReply reply = answer.get(LOOK_MS, TimeUnit.MILLISECONDS);
                    if (reply.isSuccess()) {
                        return reply.getLogIndex();
                    }
                    LOG.info("the log was not purged", reply.getException());
                    return 0;
                } catch (TimeoutException notYet) {
                    LOG.debug("waiting for the log to be purged", notYet);
                }
            }
        } catch (ExecutionException e) {
            LOG.info("the log was not purged", e);
        }
        return 0;
    }
}
