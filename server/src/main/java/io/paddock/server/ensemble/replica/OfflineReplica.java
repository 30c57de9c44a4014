package io.paddock.server.ensemble.replica;

import io.paddock.command.Batch;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.EntryCodec;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.ReplicatedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.store.StateStore;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Applies entries to a copy of a stopped server's store, which stays unchanged. Owned by one thread. */
public final class OfflineReplica implements ReplicatedState, AutoCloseable {

    private final DataDirectory work;
    private final Replica.StoreOpener opener;
    private final FatalEntries fatalEntries;
    private int number = 1;
    private StateStore store;
    private CoordinationMachine machine;

    /**
     * @param work an empty folder for the copy
     * @param skipped the names in {@code paddock.skipEntries}
     */
    public OfflineReplica(DataDirectory data, Path work, Replica.StoreOpener opener, List<String> skipped)
            throws IOException {
        this.work = new DataDirectory(work, work);
        this.opener = opener;
        Path own = data.store(data.newestStore());
        if (DurableFiles.exists(own)) {
            try (StateStore original = opener.open(own)) {
                if (original.opened().index() >= 0) {
                    original.checkpoint(this.work.store(number));
                }
            }
        }
        store = opener.open(this.work.store(number));
        machine = CoordinationMachine.open(store);
        fatalEntries =
                FatalEntries.open(data.root(), skipped, machine.position().index(), request -> 0);
    }

    public StateStore store() {
        return store;
    }

    public CoordinationMachine machine() {
        return machine;
    }

    @Override
    public LogPosition applied() {
        return new LogPosition(machine.position().term(), machine.position().index());
    }

    @Override
    public void apply(byte[] bytes, long term, long index) {
        Entry entry = EntryCodec.decodeEntry(ByteBuffer.wrap(bytes));
        boolean isSkipped = fatalEntries.begin(entry, bytes, index);
        for (Batch batch : entry.batches()) {
            Optional<ControlRecord.Restore> restore = machine.restoreBefore(batch);
            if (!isSkipped && restore.isPresent()) {
                restore(restore.get());
            }
        }
        Decision decision = machine.decide(isSkipped ? FatalEntries.withoutEffects(entry) : entry, term, index);
        decision.batches().forEach(batch -> batch.steps().forEach(machine::publish));
        machine.finish(decision);
        store.awaitRoom();
        fatalEntries.end();
    }

    private void restore(ControlRecord.Restore restore) {
        try {
            if (new StateRestorer(work.unfinishedStore(), opener, (version, target) -> Optional.empty())
                    .build(machine, store, restore, work.store(number + 1))) {
                openNext();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot restore the uploaded backup", failed);
        }
    }

    @Override
    public void install(Checkpoint checkpoint) throws IOException {
        WriteBehindStore.restoreFrom(checkpoint.directory(), work.store(number + 1));
        openNext();
    }

    private void openNext() throws IOException {
        store.close();
        number++;
        store = opener.open(work.store(number));
        machine = CoordinationMachine.open(store);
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
        fatalEntries.close();
        store.close();
    }
}
