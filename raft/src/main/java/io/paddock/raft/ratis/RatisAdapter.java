package io.paddock.raft.ratis;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogObserver;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.ReplicatedState;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftConfigurationProto;
import io.paddock.ratis.proto.RaftProtos.RoleInfoProto;
import io.paddock.ratis.protocol.Message;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftGroupMemberId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.protocol.exceptions.StateMachineException;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.Backlog;
import io.paddock.ratis.server.raftlog.segmented.FsyncTimes;
import io.paddock.ratis.server.raftlog.segmented.LogProgress;
import io.paddock.ratis.server.storage.FileInfo;
import io.paddock.ratis.server.storage.RaftStorage;
import io.paddock.ratis.statemachine.SnapshotInfo;
import io.paddock.ratis.statemachine.TransactionContext;
import io.paddock.ratis.statemachine.impl.BaseStateMachine;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteOutput;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Ratis' callbacks, translated. It has no rules of its own.
 *
 * <p>Replay: Ratis begins after the newest checkpoint, and entries that the state has already are skipped here; the state on disk is usually
 * further than the checkpoint.
 */
public final class RatisAdapter extends BaseStateMachine implements FsyncTimes.Listener, Backlog.Limit, LogProgress {

    private static final CompletableFuture<Message> DONE = CompletableFuture.completedFuture(Message.EMPTY);

    /** Describes a checkpoint for Ratis, which never sends its files. */
    private record CheckpointInfo(TermIndex getTermIndex) implements SnapshotInfo {
        @Override
        public List<FileInfo> getFiles() {
            return List.of();
        }
    }

    /** Receives the events that do not concern the state itself. */
    public interface Events {

        /** Something about the leader, the term or the role may have changed. */
        void roleMayHaveChanged();

        /** Whether this server is out of service until its disk keeps up. */
        boolean hasLeftForBacklog();

        /** An entry of any kind is applied. */
        void applied(long index);

        /** Enough log for a snapshot. */
        void snapshotDue();

        /** An fsync of the log has taken this long. */
        void logFlushed(long nanos);
    }

    private final ReplicatedState state;
    private final LogObserver observer;
    private final FatalHandler fatal;
    private final Events events;
    private final LogVolume volume;
    private final DurableLog durable;
    private final long backlogBytesMax;

    /** Configurations seen and not yet reached by the apply thread. */
    private final Map<Long, List<RaftMember>> configurations = new ConcurrentHashMap<>();

    private volatile SnapshotInfo latestCheckpoint;
    private volatile Checkpoint candidate;
    private volatile boolean closing;
    private volatile Supplier<RaftLog> log;
    private LogPosition alreadyApplied = LogPosition.START;

    public RatisAdapter(
            ReplicatedState state,
            LogVolume volume,
            FatalHandler fatal,
            Events events,
            DurableLog durable,
            long backlogBytesMax) {
        this.durable = durable;
        this.backlogBytesMax = backlogBytesMax;
        this.state = state;
        this.observer = state.logObserver();
        this.volume = volume;
        this.fatal = fatal;
        this.events = events;
    }

    /** Before the start: where Ratis begins. */
    public void beginAt(LogPosition checkpoint) {
        alreadyApplied = state.applied();
        volume.restartAfter(checkpoint.index());
        TermIndex at = RatisTypes.termIndex(checkpoint);
        latestCheckpoint = checkpoint.index() < 0 ? null : new CheckpointInfo(at);
        setLastAppliedTermIndex(at);
    }

    /** Before the start: the log whose entries it applies. */
    public void readFrom(Supplier<RaftLog> source) {
        log = source;
    }

    @Override
    public long backlogBytesMax() {
        return backlogBytesMax;
    }

    @Override
    public boolean appliesBeforeFlush() {
        return !events.hasLeftForBacklog();
    }

    /** The last entry that the state has. Any thread. */
    public LogPosition inState() {
        LogPosition applied = applied();
        return applied.includes(alreadyApplied.index()) ? applied : alreadyApplied;
    }

    /** The last entry that Ratis has applied in this run, or knows from the snapshot. Any thread. */
    public LogPosition applied() {
        return RatisTypes.position(getLastAppliedTermIndex());
    }

    /** From now on being closed is no surprise. */
    public void expectClose() {
        closing = true;
    }

    /** The next {@link #takeSnapshot} reports this checkpoint to Ratis. */
    public void offer(Checkpoint checkpoint) {
        candidate = checkpoint;
    }

    @Override
    public void logFlushed(long nanos) {
        state.logFlushed(nanos);
        events.logFlushed(nanos);
    }

    @Override
    public void queued(LogEntryProto entry, boolean isProposed, int waiting) {
        if (isProposed) {
            observer.proposed(entry.getIndex(), waiting);
        } else if (entry.hasStateMachineLogEntry()) {
            ByteString data = entry.getStateMachineLogEntry().getLogData();
            observer.received(entry.getIndex(), data.asReadOnlyByteBuffer(), waiting);
        }
    }

    @Override
    public void flushed(long index, int count) {
        observer.flushed(index, count);
    }

    @Override
    public void committed(long index) {
        observer.committed(index);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);

        getLifeCycle().startAndTransition(() -> {});
    }

    /** The leader calls this under the lock that guards its term, and appends the entry before it releases that lock. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws IOException {
        if (transaction.getClientRequest().getMessage() instanceof EntryOfTerm entry && entry.isOutdated()) {
            throw new StateMachineException("term " + entry.term() + " is over", /* leaderShouldStepDown= */ false);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        try {
            ByteString data = entry.getStateMachineLogEntry().getLogData();
            if (entry.getIndex() > alreadyApplied.index()) {
                durable.applying(log.get(), entry.getIndex());
                state.apply(ArrayTaker.take(data), entry.getTerm(), entry.getIndex());
            }
            setLastAppliedTermIndex(TermIndex.valueOf(entry));
            volume.add(entry.getIndex(), data.size());
            events.applied(entry.getIndex());
        } catch (Throwable t) {
            fatal.halt("could not apply the entry " + entry.getIndex() + " of term " + entry.getTerm(), t);
            throw t;
        }
        // Not while entries are skipped: the state is further than Ratis then.
        if (entry.getIndex() > alreadyApplied.index() && volume.isSnapshotDue()) {
            events.snapshotDue();
        }
        return DONE;
    }

    /** {@link #notifyTermIndexUpdated} follows and notifies the state. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        List<RaftMember> members = RatisTypes.members(configuration);
        configurations.put(index, members);
    }

    /** Only from the apply thread, after each entry that is not ours. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        List<RaftMember> members = configurations.remove(index);
        configurations.keySet().removeIf(older -> older < index);
        try {
            if (members != null && index > alreadyApplied.index()) {
                state.membersChanged(members, term, index);
            }
        } catch (Throwable t) {
            fatal.halt("could not apply the membership change at entry " + index + " of term " + term, t);
            throw t;
        }
        setLastAppliedTermIndex(TermIndex.valueOf(term, index));
        events.applied(index);
        events.roleMayHaveChanged();
    }

    @Override
    public SnapshotInfo getLatestSnapshot() {
        return latestCheckpoint;
    }

    /** Reports the existing checkpoint. Ratis uses the returned index only to purge the log. */
    @Override
    public long takeSnapshot() {
        Checkpoint made = candidate;
        if (made == null
                || !RatisTypes.position(getLastAppliedTermIndex())
                        .includes(made.position().index())) {
            return -1;
        }
        latestCheckpoint = new CheckpointInfo(RatisTypes.termIndex(made.position()));
        return volume.snapshotTaken(made.position().index());
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        events.roleMayHaveChanged();
    }

    @Override
    public void notifyLeaderReady() {
        events.roleMayHaveChanged();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.roleMayHaveChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto failed) {
        fatal.halt("could not write or flush the log", cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServer) {
        close();
    }

    @Override
    public void close() {
        if (!closing) {
            events.roleMayHaveChanged();
        }
    }

    /** Gets at the bytes of a {@link ByteString} without a copy where it can. */
    private static final class ArrayTaker extends ByteOutput {

        private byte[] taken = new byte[0];

        static byte[] take(ByteString bytes) {
            ArrayTaker taker = new ArrayTaker();
            try {
                UnsafeByteOperations.unsafeWriteTo(bytes, taker);
            } catch (IOException e) {
                throw new IllegalStateException("writing to memory cannot fail", e);
            }
            return taker.taken.length == bytes.size() ? taker.taken : bytes.toByteArray();
        }

        @Override
        public void write(byte value) {}

        @Override
        public void write(byte[] value, int offset, int length) {}

        @Override
        public void writeLazy(byte[] value, int offset, int length) {
            if (offset == 0 && length == value.length) {
                taken = value;
            }
        }

        @Override
        public void write(ByteBuffer value) {}

        @Override
        public void writeLazy(ByteBuffer value) {
            if (value.hasArray() && value.arrayOffset() == 0 && value.array().length == value.remaining()) {
                taken = value.array();
            }
        }
    }
}
