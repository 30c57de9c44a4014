package io.paddock.server.ensemble.replica;

import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.Setback;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.path.ZnodePath;
import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.ReplicatedState;
import io.paddock.server.process.ProcessLimits;
import io.paddock.server.storage.DataDirectory;
import io.paddock.session.SessionTable;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.helpers.NOPLogger;

/** Applies old entries again, to a store that nothing else uses. Owned by one thread. */
public final class LogReplayer implements ReplicatedState, AutoCloseable {
    private static final long ROCKS_BYTES = 8 << 20;

    private final DataDirectory work;
    private final Set<String> skipped;
    private final long tableBytesMax;
    private final Replica.StoreOpener opener;
    private final CompletableFuture<Throwable> writeFailure;
    private int number = 1;
    private StateStore store;
    private CoordinationMachine machine;

    /** Sees each transaction while {@link #store} still has the state before it. */
    public interface Observer {
        /** Ignores all transactions. */
        Observer NONE = new Observer() {
            @Override
            public void beforeStep(Decision.Step step, long timeMs) {}

            @Override
            public void beforeRestore(long zxid, long timeMs) {}
        };

        /** Called before a request takes effect. */
        void beforeStep(Decision.Step step, long timeMs);

        /** Called before a backup replaces the whole tree. */
        void beforeRestore(long zxid, long timeMs);
    }

    private LogReplayer(
            DataDirectory data,
            DataDirectory work,
            long tableBytesMax,
            Replica.StoreOpener opener,
            CompletableFuture<Throwable> writeFailure)
            throws IOException {
        this.work = work;
        this.skipped = FatalEntries.skippedIn(data.root());
        this.tableBytesMax = tableBytesMax;
        this.opener = opener;
        this.writeFailure = writeFailure;
        store = opener.open(work.store(number));
        try {
            machine = openMachine();
        } catch (IOException | RuntimeException failed) {
            store.close();
            throw failed;
        }
    }

    /**
     * Continues from the first store in {@code work}, with little memory. Its failures do not stop the server.
     *
     * @param data the server's own directories
     * @param tableBytesMax the heap for sessions, ephemerals, containers, TTL znodes and quotas
     */
    public static LogReplayer ofScratchStore(DataDirectory data, DataDirectory work, long tableBytesMax)
            throws IOException {
        StoreSettings filling = StateOpener.filling();
        StoreSettings small = filling.withRocks(ROCKS_BYTES, ROCKS_BYTES, filling.flushMsMax())
                .withOpenFiles(ProcessLimits.ofThisProcess().scratchFilesMax());
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        return new LogReplayer(
                data,
                work,
                tableBytesMax,
                directory -> WriteBehindStore.open(directory, small, failure::complete),
                failure);
    }

    /**
     * Continues from a copy of a stopped server's store, which stays unchanged.
     *
     * @param directory an empty directory for the copy
     * @param opener opens stores, and handles their failed writes
     * @param skipped the names in {@code paddock.skipEntries}
     */
    public static LogReplayer ofStoppedServer(
            DataDirectory data, Path directory, Replica.StoreOpener opener, List<String> skipped) throws IOException {
        DataDirectory work = new DataDirectory(directory, directory);
        Path own = data.store(data.newestStore());
        long applied = -1;
        if (DurableFiles.exists(own)) {
            try (StateStore original = opener.open(own)) {
                applied = original.opened().index();
                if (applied >= 0) {
                    original.checkpoint(work.store(1));
                }
            }
        }
        FatalEntries.addSkipped(data.root(), skipped, applied);
        return new LogReplayer(data, work, Long.MAX_VALUE, opener, new CompletableFuture<>());
    }

    /** Measures the tables before it loads them. */
    private CoordinationMachine openMachine() throws IOException {
        LongAdder bytes = new LongAdder();
        store.restoreSessions(session -> bytes.add(SessionTable.SESSION_BYTES));
        store.restoreEphemerals((session, path) -> bytes.add(SessionTable.ephemeralBytes(path)));
        store.restoreUnusable(path -> bytes.add(CoordinationMachine.tableBytes(path, ZnodeOwner.CONTAINER)));
        store.forEachDescendant(
                ZnodePath.QUOTA, path -> bytes.add(CoordinationMachine.tableBytes(path, ZnodeOwner.PERSISTENT)));
        requireRoom(bytes.sum());
        return CoordinationMachine.open(store);
    }

    private void requireRoom(long tableBytes) throws IOException {
        if (tableBytes > tableBytesMax) {
            throw new IOException("the sessions, ephemerals and containers of that time need more than "
                    + (tableBytesMax >> 20) + " MiB; use a larger heap");
        }
    }

    /** Returns the current store. Its methods for the apply thread show each step at once. */
    public StateStore store() {
        return store;
    }

    /** Returns the position after the last whole entry. */
    public Position position() {
        return machine.position();
    }

    /** Returns the zxid of the last step. */
    public long zxid() {
        return machine.lastZxid();
    }

    /** Returns the current machine. */
    public CoordinationMachine machine() {
        return machine;
    }

    @Override
    public LogPosition applied() {
        return new LogPosition(position().term(), position().index());
    }

    @Override
    public void apply(byte[] bytes, long term, long index) {
        try {
            apply(bytes, term, index, Observer.NONE);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot restore the uploaded backup", failed);
        }
    }

    /** Applies the next entry. */
    public void apply(byte[] bytes, long term, long index, Observer observer) throws IOException {
        Entry entry = new Preparation(observer).prepare(bytes, index);
        long timeMs = timeOf(entry);
        Decision decision = machine.decide(entry, term, index);
        for (Decision.DecidedBatch batch : decision.batches()) {
            for (Decision.Step step : batch.steps()) {
                observer.beforeStep(step, timeMs);
                machine.publish(step);
            }
        }
        machine.finish(decision);
        store.awaitRoom();
        if (writeFailure.isDone()) {
            throw new IOException(
                    "cannot write the scratch store: " + writeFailure.join().getMessage(), writeFailure.join());
        }
        requireRoom(machine.tableBytes()
                + machine.sessions().sessionBytes()
                + machine.sessions().ephemeralBytes());
    }

    private long timeOf(Entry entry) {
        return Setback.timeAfter(position().timeMs(), entry.timeMs(), machine.format());
    }

    @Override
    public void install(Checkpoint checkpoint) throws IOException {
        WriteBehindStore.restoreFrom(checkpoint.directory(), work.store(number + 1));
        openNext();
    }

    private void openNext() throws IOException {
        store.close();
        DataDirectory.delete(work.store(number++));
        store = opener.open(work.store(number));
        machine = openMachine();
    }

    @Override
    public LogPosition checkpoint(Path target) {
        store.checkpoint(target);
        return applied();
    }

    // Without Raft, there are no members and no leaders.

    @Override
    public void membersChanged(List<RaftMember> members, long term, long index) {}

    @Override
    public void leaderChanged(OptionalInt leader, long term) {}

    @Override
    public void leaderReady(long term) {}

    @Override
    public void leadershipLost() {}

    @Override
    public void othersGoOn(String reason) {}

    @Override
    public void close() {
        store.close();
    }

    private final class Preparation implements EntryPreparation {
        private final Observer observer;

        Preparation(Observer observer) {
            this.observer = observer;
        }

        @Override
        public CoordinationMachine machine() {
            return machine;
        }

        @Override
        public boolean begin(Entry entry, byte[] bytes, long index) {
            return !skipped.isEmpty() && skipped.contains(FatalEntries.nameOf(bytes, index));
        }

        /** The entry comes from the disk, so it is durable. */
        @Override
        public void beforeControl(long index) {}

        @Override
        public void restore(ControlRecord.Restore restore, Entry entry) throws IOException {
            Path next = work.store(number + 1);
            if (new StateRestorer(
                            work.unfinishedStore(), opener, (version, target) -> Optional.empty(), NOPLogger.NOP_LOGGER)
                    .build(machine, store, restore, next)) {
                observer.beforeRestore(WriteBehindStore.readPosition(next).zxid(), timeOf(entry));
                openNext();
            }
        }
    }
}
