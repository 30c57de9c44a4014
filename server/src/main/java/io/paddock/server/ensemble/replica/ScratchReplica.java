package io.paddock.server.ensemble.replica;

import io.paddock.command.Batch;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.EntryCodec;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.path.ZnodePath;
import io.paddock.server.storage.DataDirectory;
import io.paddock.session.SessionTable;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.helpers.NOPLogger;

/** Applies old entries again, to a store that nothing else uses. Its failures do not stop the server. Owned by one thread. */
public final class ScratchReplica implements AutoCloseable {
    private static final int OPEN_FILES_MAX = 32;
    private static final long ROCKS_BYTES = 8 << 20;

    private final DataDirectory work;
    private final Set<String> skipped;
    private final long tableBytesMax;
    private volatile Optional<Throwable> writeFailure = Optional.empty();
    private int number = 1;
    private StateStore store;
    private CoordinationMachine machine;

    /** Sees each transaction while {@link #store} still has the state before it. */
    public interface Observer {
        /** Called before a request takes effect. */
        void beforeStep(Decision.Step step, long timeMs);

        /** Called before a backup replaces the whole tree. */
        void beforeRestore(long zxid, long timeMs);
    }

    /**
     * Opens the first store in {@code work}.
     *
     * @param data the server's own directories
     * @param tableBytesMax the heap for sessions, ephemerals, containers, TTL znodes and quotas
     */
    public ScratchReplica(DataDirectory data, DataDirectory work, long tableBytesMax) throws IOException {
        this.work = work;
        this.skipped = FatalEntries.skippedIn(data.root());
        this.tableBytesMax = tableBytesMax;
        store = open(work.store(number));
        try {
            machine = openMachine();
        } catch (IOException | RuntimeException failed) {
            store.close();
            throw failed;
        }
    }

    private StateStore open(Path directory) {
        StoreSettings filling = StateOpener.filling();
        return WriteBehindStore.open(
                directory,
                filling.withRocks(ROCKS_BYTES, ROCKS_BYTES, filling.flushMsMax())
                        .withOpenFiles(OPEN_FILES_MAX),
                cause -> writeFailure = Optional.of(cause));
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

    /** Applies the next entry. */
    public void apply(byte[] bytes, long term, long index, Observer observer) throws IOException {
        Entry entry = EntryCodec.decodeEntry(ByteBuffer.wrap(bytes));
        long timeMs = Math.max(entry.timeMs(), position().timeMs());
        boolean isSkipped = !skipped.isEmpty() && skipped.contains(FatalEntries.nameOf(bytes, index));
        for (Batch batch : entry.batches()) {
            Optional<ControlRecord.Restore> restore = machine.restoreBefore(batch);
            if (!isSkipped && restore.isPresent()) {
                restore(restore.get(), timeMs, observer);
            }
        }
        Decision decision = machine.decide(isSkipped ? FatalEntries.withoutEffects(entry) : entry, term, index);
        for (Decision.DecidedBatch batch : decision.batches()) {
            for (Decision.Step step : batch.steps()) {
                observer.beforeStep(step, timeMs);
                machine.publish(step);
            }
        }
        machine.finish(decision);
        store.awaitRoom();
        if (writeFailure.isPresent()) {
            throw new IOException(
                    "cannot write the scratch store: " + writeFailure.get().getMessage(), writeFailure.get());
        }
        requireRoom(machine.tableBytes()
                + machine.sessions().sessionBytes()
                + machine.sessions().ephemeralBytes());
    }

    private void restore(ControlRecord.Restore restore, long timeMs, Observer observer) throws IOException {
        Path next = work.store(number + 1);
        if (new StateRestorer(
                        work.unfinishedStore(), this::open, (version, target) -> Optional.empty(), NOPLogger.NOP_LOGGER)
                .build(machine, store, restore, next)) {
            observer.beforeRestore(WriteBehindStore.readPosition(next).zxid(), timeMs);
            store.close();
            DataDirectory.delete(work.store(number++));
            store = open(next);
            machine = openMachine();
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
