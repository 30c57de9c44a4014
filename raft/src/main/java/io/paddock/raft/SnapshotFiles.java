package io.paddock.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkpoints of this server, in one directory: the newest two, and older ones only while they are being sent.
 * Thread-safe.
 *
 * <p>A checkpoint is created or received under a temporary name, which the next start deletes. It is renamed when it is
 * completely on disk, so a checkpoint with its final name is complete.
 */
public final class SnapshotFiles {

    /** The file in a snapshot from another server with a membership that is at least as new, as Ratis stores it. */
    public static final String MEMBERS = "raft-members";

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);
    private static final Pattern NAME = Pattern.compile("(\\d+)_(\\d+)(\\.received)?");
    private static final String UNFINISHED = ".unfinished";
    private static final String RECEIVED = ".received";
    private static final String TABLES = "tables" + UNFINISHED;
    private static final int KEPT = 2;

    private final Path directory;

    /** Held while a final name is taken or freed. Not the lock of this, for which event loops and Raft's threads wait. */
    private final Object renaming = new Object();

    @GuardedBy("this")
    private final List<Checkpoint> checkpoints;

    @GuardedBy("this")
    private final Map<Checkpoint, Integer> pins = new HashMap<>();

    @GuardedBy("this")
    private long unfinishedMade;

    @GuardedBy("this")
    private long transfers;

    @GuardedBy("this")
    private final SentSnapshots sent = new SentSnapshots();

    @GuardedBy("this")
    private Optional<Checkpoint> received;

    private final AtomicBoolean areTablesClaimed = new AtomicBoolean();

    private volatile Optional<Producer> producer = Optional.empty();

    /** The running Raft, which creates these checkpoints. */
    interface Producer {
        void requestCheckpoint();

        Optional<byte[]> members() throws IOException;
    }

    private SnapshotFiles(Path directory, List<Checkpoint> checkpoints, Optional<Checkpoint> received) {
        this.directory = directory;
        this.checkpoints = checkpoints;
        this.received = received;
    }

    /** Opens the directory, or creates it, and deletes unfinished checkpoints. */
    public static SnapshotFiles open(Path directory) throws IOException {
        Files.createDirectories(directory);
        List<Checkpoint> found = new ArrayList<>();
        Optional<Checkpoint> received = Optional.empty();
        List<Path> names;
        try (Stream<Path> list = Files.list(directory)) {
            names = list.toList();
        }
        for (Path path : names) {
            Matcher matcher = NAME.matcher(path.getFileName().toString());
            if (matcher.matches()) {
                LogPosition position =
                        new LogPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
                if (matcher.group(3) == null) {
                    found.add(new Checkpoint(path, position));
                } else {
                    received = Optional.of(new Checkpoint(path, position));
                }
            } else if (path.getFileName().toString().contains(UNFINISHED)) {
                if (!path.getFileName().toString().equals(TABLES)) {
                    DurableFiles.deleteTree(path);
                }
            } else {
                LOG.warn("ignoring {}: it is not a snapshot; move it away", path);
            }
        }
        found.sort(Comparator.comparingLong(c -> c.position().index()));
        return new SnapshotFiles(directory, found, received);
    }

    /** Returns the newest checkpoint, if any. It may be deleted later; see {@link #pinNewest}. */
    public synchronized Optional<Checkpoint> newest() {
        return checkpoints.isEmpty() ? Optional.empty() : Optional.of(checkpoints.get(checkpoints.size() - 1));
    }

    /** Returns the last entry of the newest checkpoint, or -1. */
    public long newestIndex() {
        return newest().map(Checkpoint::position).orElse(LogPosition.START).index();
    }

    /** Returns all checkpoints. While Raft runs, they may be deleted later. */
    public synchronized List<Checkpoint> newestFirst() {
        List<Checkpoint> all = new ArrayList<>(checkpoints);
        Collections.reverse(all);
        return all;
    }

    /** Deletes a corrupt or superseded checkpoint, even if it is being sent. */
    public void drop(Checkpoint checkpoint) throws IOException {
        Path doomed = unfinished();
        synchronized (renaming) {
            if (forget(checkpoint) && DurableFiles.exists(checkpoint.directory())) {
                Files.move(checkpoint.directory(), doomed, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        DurableFiles.forceDirectory(directory);
        discard(doomed);
    }

    private synchronized boolean forget(Checkpoint checkpoint) {
        return checkpoints.remove(checkpoint);
    }

    void producedBy(Producer running) {
        producer = Optional.of(running);
    }

    /** Has Raft create a checkpoint soon, if it runs and the state is beyond the newest one. */
    public void requestNewer() {
        producer.ifPresent(Producer::requestCheckpoint);
    }

    /** Returns the contents of {@link #MEMBERS} for a checkpoint that is already pinned, if Raft has started. */
    public Optional<byte[]> membersToSend() throws IOException {
        return producer.isPresent() ? producer.get().members() : Optional.empty();
    }

    /** Returns the newest checkpoint, which is not deleted before the pin is closed. */
    public synchronized Optional<Pin> pinNewest() {
        return newest().map(checkpoint -> {
            pins.merge(checkpoint, 1, Integer::sum);
            return new Pin(checkpoint);
        });
    }

    /** Like {@link #pinNewest}, for a checkpoint that another server fetches. */
    public synchronized Optional<Pin> pinToSend() {
        transfers++;
        Optional<Pin> pin = pinNewest();
        pin.ifPresent(held -> held.transfer =
                Optional.of(sent.begin(held.checkpoint.position().index(), System.nanoTime())));
        return pin;
    }

    /** Returns the first entry that the log must keep for servers that fetch snapshots, or a number after every entry. */
    synchronized long neededIndex() {
        return sent.oldestIndex(System.nanoTime());
    }

    private synchronized void ended(SentSnapshots.Transfer transfer) {
        transfer.end(System.nanoTime());
    }

    /** Returns how often {@link #pinToSend} was called. */
    public synchronized long transfers() {
        return transfers;
    }

    /** Forgets all checkpoints, after their directory was moved away. Only before Raft starts. */
    public synchronized void startEmpty() throws IOException {
        checkpoints.clear();
        received = Optional.empty();
        Files.createDirectories(directory);
    }

    /** Returns the path for a new checkpoint, where nothing exists yet. */
    public synchronized Path unfinished() {
        unfinishedMade++;
        return directory.resolve(unfinishedMade + UNFINISHED);
    }

    /**
     * Adds a checkpoint that was created or received at {@link #unfinished} and is on disk, and deletes old ones. When
     * this method returns, the checkpoint survives a power loss.
     */
    public Checkpoint finish(Path unfinished, LogPosition position) throws IOException {
        Path named = directory.resolve(position.term() + "_" + position.index());
        Checkpoint checkpoint = new Checkpoint(named, position);
        synchronized (renaming) {
            if (newestFirst().contains(checkpoint)) {
                DurableFiles.deleteTree(unfinished);
                return checkpoint;
            }
            Files.move(unfinished, named, StandardCopyOption.ATOMIC_MOVE);
        }
        List<Checkpoint> old;
        synchronized (this) {
            checkpoints.add(checkpoint);
            checkpoints.sort(Comparator.comparingLong(c -> c.position().index()));
            old = forgetOld(KEPT);
        }
        forceNamesAndDelete(old);
        deleteTables();
        return checkpoint;
    }

    /**
     * Returns the directory for the tables of a transfer, unless another transfer has it. The tables survive an
     * interruption and a restart, until this server has a new checkpoint.
     */
    public Optional<Path> claimTables() {
        return areTablesClaimed.compareAndSet(false, true) ? Optional.of(directory.resolve(TABLES)) : Optional.empty();
    }

    /** Ends a claim of {@link #claimTables}. */
    public void releaseTables() {
        areTablesClaimed.set(false);
    }

    private void deleteTables() throws IOException {
        Optional<Path> tables = claimTables();
        if (tables.isPresent()) {
            try {
                DurableFiles.deleteTree(tables.get());
            } finally {
                releaseTables();
            }
        }
    }

    /**
     * Stores a checkpoint from another server that is on disk. It survives a crash, but does not count as a checkpoint
     * before {@link #finishReceived}, because this server's log does not continue it yet.
     */
    public void receive(Path unfinished, LogPosition position) throws IOException {
        Path named = directory.resolve(position.term() + "_" + position.index() + RECEIVED);
        DurableFiles.move(unfinished, named);
        synchronized (this) {
            received = Optional.of(new Checkpoint(named, position));
        }
    }

    /**
     * Returns the checkpoint that {@link #receive} stored, possibly in an earlier process, if it was neither finished
     * nor discarded.
     */
    public synchronized Optional<Checkpoint> received() {
        return received;
    }

    /** Turns the received checkpoint into a regular one. */
    public void finishReceived() throws IOException {
        Checkpoint checkpoint = takeReceived();
        finish(checkpoint.directory(), checkpoint.position());
    }

    /** Deletes the received checkpoint. */
    public void discardReceived() throws IOException {
        Path doomed = unfinished();
        Files.move(takeReceived().directory(), doomed, StandardCopyOption.ATOMIC_MOVE);
        discard(doomed);
    }

    private synchronized Checkpoint takeReceived() {
        Checkpoint checkpoint = received.orElseThrow();
        received = Optional.empty();
        return checkpoint;
    }

    /** Deletes all checkpoints except the newest and those that are pinned. */
    void keepOnlyNewest() throws IOException {
        List<Checkpoint> old;
        synchronized (this) {
            old = forgetOld(1);
        }
        forceNamesAndDelete(old);
        deleteTables();
    }

    /** Deletes an unfinished checkpoint. */
    public void discard(Path unfinished) throws IOException {
        DurableFiles.deleteTree(unfinished);
    }

    @GuardedBy("this")
    private List<Checkpoint> forgetOld(int kept) {
        List<Checkpoint> old = new ArrayList<>();
        for (Checkpoint checkpoint : List.copyOf(checkpoints.subList(0, Math.max(0, checkpoints.size() - kept)))) {
            if (!pins.containsKey(checkpoint)) {
                checkpoints.remove(checkpoint);
                old.add(checkpoint);
            }
        }
        return old;
    }

    /**
     * Fsyncs the names in the directory, and deletes old checkpoints. Each is renamed first, so that a crash does not
     * leave an incomplete one with a final name.
     */
    private void forceNamesAndDelete(List<Checkpoint> old) throws IOException {
        List<Path> doomed = new ArrayList<>();
        for (Checkpoint checkpoint : old) {
            Path name = unfinished();
            Files.move(checkpoint.directory(), name, StandardCopyOption.ATOMIC_MOVE);
            doomed.add(name);
        }
        DurableFiles.forceDirectory(directory);
        for (Path name : doomed) {
            DurableFiles.deleteTree(name);
        }
    }

    private void unpin(Checkpoint checkpoint) {
        List<Checkpoint> old;
        synchronized (this) {
            pins.computeIfPresent(checkpoint, (c, count) -> count == 1 ? null : count - 1);
            old = forgetOld(KEPT);
        }
        try {
            forceNamesAndDelete(old);
        } catch (IOException e) {
            throw new UncheckedIOException("could not delete old snapshots", e);
        }
    }

    /** Prevents the deletion of a checkpoint. */
    public final class Pin implements AutoCloseable {

        private final Checkpoint checkpoint;
        private volatile Optional<SentSnapshots.Transfer> transfer = Optional.empty();
        private boolean closed;

        private Pin(Checkpoint checkpoint) {
            this.checkpoint = checkpoint;
        }

        /** Returns the checkpoint. */
        public Checkpoint checkpoint() {
            return checkpoint;
        }

        /** Releases the checkpoint, which may delete files. A second call has no effect. */
        @Override
        public synchronized void close() {
            if (!closed) {
                closed = true;
                transfer.ifPresent(SnapshotFiles.this::ended);
                unpin(checkpoint);
            }
        }
    }
}
