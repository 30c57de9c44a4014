package io.paddock.server.ensemble.replica;

import io.paddock.command.ClusterMetadata;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.raft.Checkpoint;
import io.paddock.raft.LogObserver;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.WritePath;
import io.paddock.server.request.apply.EntryApplier;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The replicated state behind the Raft log: it applies entries, makes checkpoints, and installs snapshots from other servers. */
public final class Replica implements ReplicatedState {

    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private final DataDirectory data;
    private final StoreOpener opener;
    private final StateRestorer restorer;
    private final PublishedState published;
    private final EntryApplier applier;
    private final Leadership leadership;
    private final Listener listener;
    private final Optional<ChangeFeed> changes;
    private final FormatCheck formats;
    private final FatalEntries fatalEntries;
    private final PastKeeper past;
    private final LongConsumer awaitDurable;
    private final EntryPreparation preparation = new Preparation();
    /** Held during a checkpoint, and while the store is replaced. */
    private final Object storeInUse = new Object();
    /** Owned by the apply thread. */
    private List<RaftMember> lastMembers = List.of();

    /** Opens the store of this server. */
    public interface StoreOpener {
        /** Opens the store in this folder, or an empty one. */
        StateStore open(Path directory) throws IOException;
    }

    /** Is notified of events that concern the whole server. */
    public interface Listener {
        /** This server becomes the leader of {@code term}. The last entry that it applied has the time {@code lastMs}. */
        void leads(long term, long lastMs);

        /** The leader has changed, or is unknown. */
        void leaderIs(OptionalInt leader, long term);

        /** A checkpoint was made. */
        void checkpointMade(Position position, long tookMs);

        /** The log was flushed to disk. The log's thread. */
        void logFlushed(long tookMs);

        /** Whether a client is connected. Any thread, often. */
        boolean hasClients();

        /** This server's priority for the leadership. Any thread. */
        int leaderPriority();

        /** The time above which an fsync of the log causes a warning. Any thread. */
        long fsyncWarningMs();

        /** The way of this server's writes to the leader. */
        WritePath writePath();

        /** The observer that measures the log. */
        LogObserver logObserver();

        /** Every client's connection must end. */
        void dropClients(String reason);
    }

    public Replica(
            DataDirectory data,
            StoreOpener opener,
            StateRestorer restorer,
            PublishedState published,
            EntryApplier applier,
            Leadership leadership,
            Listener listener,
            Optional<ChangeFeed> changes,
            FormatCheck formats,
            FatalEntries fatalEntries,
            PastKeeper past,
            LongConsumer awaitDurable) {
        this.awaitDurable = awaitDurable;
        this.past = past;
        this.data = data;
        this.opener = opener;
        this.restorer = restorer;
        this.published = published;
        this.applier = applier;
        this.leadership = leadership;
        this.listener = listener;
        this.changes = changes;
        this.formats = formats;
        this.fatalEntries = fatalEntries;
    }

    @Override
    public LogPosition applied() {
        return at(published.machine().position());
    }

    private static LogPosition at(Position position) {
        return new LogPosition(position.term(), position.index());
    }

    @Override
    public void apply(byte[] bytes, long term, long index) {
        Entry entry = prepare(bytes, index);
        ClusterMetadata before = published.machine().metadata();
        Decision decision = applier.apply(entry, term, index);
        changes.ifPresent(feed -> feed.applied(decision, published.machine().position(), bytes.length));
        // Still within this entry, because writing its changes may be what uses up the heap.
        published.store().awaitRoom();
        fatalEntries.end();
        formats.require(published.machine().format());
        ClusterMetadata after = published.machine().metadata();
        if (after.clusterId() != before.clusterId() || after.format() != before.format()) {
            // Clients write in later entries. After a crash without the ID, this server could join another ensemble.
            // Without the format, it would take its ensemble for one that is not upgraded yet.
            published.store().flush();
        }
    }

    private Entry prepare(byte[] bytes, long index) {
        try {
            return preparation.prepare(bytes, index);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot restore the uploaded backup", failed);
        }
    }

    @Override
    public boolean expectsToSubmit() {
        return applier.expectsToSubmit();
    }

    @Override
    public boolean hasClients() {
        return listener.hasClients();
    }

    @Override
    public int leaderPriority() {
        return listener.leaderPriority();
    }

    @Override
    public long fsyncWarningMs() {
        return listener.fsyncWarningMs();
    }

    @Override
    public void membersChanged(List<RaftMember> members, long term, long index) {
        // Each leader's term begins with them, and each start goes through the terms that are in the log.
        if (!members.equals(lastMembers)) {
            lastMembers = List.copyOf(members);
            // Only a standalone server has no ports for other servers.
            if (members.stream().anyMatch(member -> member.raftPort() != 0)) {
                LOG.info("the ensemble is {}", members);
            }
        }
    }

    @Override
    public LogPosition checkpoint(Path target) {
        long begin = System.nanoTime();
        Position position;
        synchronized (storeInUse) {
            position = published.store().checkpoint(target);
        }
        listener.checkpointMade(position, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        past.keep(target, position);
        return at(position);
    }

    @Override
    public void install(Checkpoint checkpoint) throws IOException {
        LOG.info("installing the snapshot at {}", checkpoint.position());
        int next = data.newestStore() + 1;
        data.forgetPurge();
        WriteBehindStore.restoreFrom(checkpoint.directory(), data.store(next));
        switchTo(next, "this server installed a snapshot");
        // The purge of the previous store may have ended meanwhile.
        data.forgetPurge();
        past.logChanged();
    }

    /** Replaces the state by that in a store with the next number, and discards the previous store. */
    private void switchTo(int next, String reason) throws IOException {
        StateStore store = opener.open(data.store(next));
        store.stayBehind(awaitDurable);
        CoordinationMachine machine = CoordinationMachine.open(store);
        formats.require(machine.format());
        StateStore replaced = published.store();
        published.rules().replacing(store, machine);
        published.lock().lockExclusive();
        try {
            published.replace(store, machine);
            applier.jumped();
        } finally {
            published.lock().unlockExclusive();
        }
        changes.ifPresent(feed -> feed.replaced(machine.position()));
        listener.dropClients(reason);
        synchronized (storeInUse) {
            replaced.close();
        }
        // Writes wait for this thread, and deleting can take a second for each GB.
        data.discardStore(next - 1);
    }

    @Override
    public void leaderChanged(OptionalInt leader, long term) {
        listener.leaderIs(leader, term);
        leadership.leaderChanged(leader);
    }

    @Override
    public void leaderReady(long term) {
        listener.leads(term, published.machine().position().timeMs());
        leadership.ready(term);
    }

    @Override
    public void leadershipLost() {
        leadership.lost();
    }

    @Override
    public void othersGoOn(String reason) {
        leadership.leftBehind(true);
        listener.dropClients(reason);
    }

    @Override
    public void keepsUp() {
        leadership.leftBehind(false);
    }

    @Override
    public WritePath writePath() {
        return listener.writePath();
    }

    @Override
    public LogObserver logObserver() {
        return listener.logObserver();
    }

    @Override
    public void logFlushed(long nanos) {
        listener.logFlushed(TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    private final class Preparation implements EntryPreparation {
        @Override
        public CoordinationMachine machine() {
            return published.machine();
        }

        @Override
        public boolean begin(Entry entry, byte[] bytes, long index) {
            return fatalEntries.begin(entry, bytes, index);
        }

        /** A restore, a cluster ID and a format have effects on disk outside the store. */
        @Override
        public void beforeControl(long index) {
            awaitDurable.accept(index);
        }

        /**
         * The new state has the position of the entry before this one. If the process dies after the switch, the entry is
         * applied to the new state, which ignores the batch.
         */
        @Override
        public void restore(ControlRecord.Restore restore, Entry entry) throws IOException {
            CoordinationMachine before = published.machine();
            int current = data.newestStore();
            if (restorer.build(before, published.store(), restore, data.store(current + 1))) {
                switchTo(current + 1, "a backup was restored");
                applier.sessionsEnded(before.sessions());
            }
        }
    }
}
