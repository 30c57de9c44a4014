package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.past.PastFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The notes of a repair, and the directory {@code damaged} with the files that the last one has set aside. Every step can be
 * repeated after a crash. Only files that are marked as superseded are ever deleted; others may be the best copy.
 *
 * @param space the free space of a disk
 */
record DamagedFiles(DataDirectory data, Space space) {

    private static final Logger LOG = LoggerFactory.getLogger(DamagedFiles.class);
    private static final String NOTE = "store-is-damaged";
    private static final String FOLDER = "damaged";

    /** Left for the log and for compactions, in addition to a store as large as the one that was set aside. */
    private static final long SPARE_BYTES = 256L << 20;

    /** Measures disks. */
    interface Space {
        /** A disk that reports no size counts as large enough: nothing is deleted for it, and a write shows whether it is full. */
        Space REAL = directory -> directory.toFile().getTotalSpace() == 0
                ? Long.MAX_VALUE
                : directory.toFile().getUsableSpace();

        long freeBytes(Path directory) throws IOException;
    }

    /** Exists from the discovery of a corrupt store until it is replaced. It then moves into the directory, and completes it. */
    Note storeNote() {
        return new Note(data.root().resolve(NOTE));
    }

    /** Exists from the replacement of the store until this server has caught up. */
    Note behindNote() {
        return new Note(data.root().resolve("store-is-behind"));
    }

    /** Holds the last entry of a store that was set aside with its log, until that is compared with the leader's log. */
    Note lastEntryNote() {
        return new Note(folder().resolve("last-entry"));
    }

    private Note supersededNote() {
        return new Note(folder().resolve("superseded"));
    }

    Path folder() {
        return data.root().resolve(FOLDER);
    }

    /** Holds a snapshot of another server until the next start has made it the store. */
    Path replacement() {
        return data.root().resolve("replacement");
    }

    /** The one on each disk; that with the notes comes last. */
    private List<Path> folders() {
        return Stream.of(data.logRoot().resolve(FOLDER), folder()).distinct().toList();
    }

    /** Moves the closed store into the directory. Only with the note, and a verified replacement. */
    void setAsideStore() throws IOException {
        begin();
        behindNote().write("this server has not caught up since its store was replaced");
        // Its checkpoints share the corrupt tables.
        PastFiles.delete(data);
        setAside(data.store(data.newestStore()));
        if (!DurableFiles.exists(folders().get(0).resolve(DataDirectory.RAFT))) {
            markSuperseded();
        }
    }

    /**
     * Moves the closed store, its checkpoints and its log into the directory, each on its own disk.
     *
     * @param lastEntry of the store, -1 if it is unknown, or the highest number if no leader can supersede it
     */
    void setAsideAll(long lastEntry) throws IOException {
        begin();
        supersededNote().delete();
        lastEntryNote().write(Long.toString(lastEntry));
        resume();
    }

    /** Moves only the log into the directory. It may have entries that the store lacks, so it is never superseded. */
    void setAsideLog() throws IOException {
        begin();
        supersededNote().delete();
        setAside(data.log());
        PrivateFiles.claimFolder(data.log());
        new Note(folder().resolve(NOTE)).write("the store has continued without this log");
    }

    /** Completes a {@link #setAsideAll} that a crash has interrupted. */
    void resume() throws IOException {
        if (!lastEntryNote().exists() || isComplete()) {
            return;
        }
        if (!storeNote().exists()) {
            storeNote().write("the log of this store is lost");
        }
        for (Path path : List.of(data.log(), data.checkpoints(), data.store(data.newestStore()))) {
            setAside(path);
            PrivateFiles.claimFolder(path);
        }
        DurableFiles.deleteTree(data.changes());
        PastFiles.delete(data);
        DurableFiles.deleteTree(replacement());
        complete();
    }

    /** Ends the repair. */
    void complete() throws IOException {
        DurableFiles.move(storeNote().file(), folder().resolve(NOTE));
    }

    private boolean isComplete() throws IOException {
        return DurableFiles.exists(folder().resolve(NOTE));
    }

    private void begin() throws IOException {
        if (isComplete() && !deleteIfSuperseded()) {
            for (Path folder : folders()) {
                if (DurableFiles.exists(folder)) {
                    DurableFiles.move(folder, unused(folder));
                }
            }
        }
        PrivateFiles.claimFolder(folder());
        DurableFiles.forceDirectory(data.root());
    }

    private static void setAside(Path path) throws IOException {
        if (DurableFiles.exists(path)) {
            Path folder = path.resolveSibling(FOLDER);
            PrivateFiles.claimFolder(folder);
            DurableFiles.move(path, unused(folder.resolve(path.getFileName())));
        }
    }

    private static Path unused(Path wanted) throws IOException {
        Path name = wanted;
        for (int number = 1; DurableFiles.exists(name); number++) {
            name = wanted.resolveSibling(wanted.getFileName() + "." + number);
        }
        return name;
    }

    /** Records that a sound copy has everything that is in the directory. */
    void markSuperseded() throws IOException {
        supersededNote().write("the server deletes this directory when it needs the space");
    }

    /** Deletes superseded files if a disk could not hold them a second time. */
    void deleteIfSpaceIsShort() throws IOException {
        for (Path folder : folders()) {
            if (supersededNote().exists()
                    && DurableFiles.exists(folder)
                    && space.freeBytes(folder) < DataDirectory.bytesIn(folder) + SPARE_BYTES) {
                deleteIfSuperseded();
            }
        }
    }

    /** Returns whether so many bytes fit into the data directory, if necessary after deleting the past and superseded files. */
    boolean makeRoom(long bytes) throws IOException {
        if (space.freeBytes(data.root()) < bytes) {
            DataDirectory.delete(data.replacedStore());
        }
        if (space.freeBytes(data.root()) < bytes) {
            LOG.warn("deleting the past, because a disk is nearly full; free some space");
            PastFiles.delete(data);
        }
        return space.freeBytes(data.root()) >= bytes || (deleteIfSuperseded() && space.freeBytes(data.root()) >= bytes);
    }

    private boolean deleteIfSuperseded() throws IOException {
        if (!supersededNote().exists()) {
            return false;
        }
        LOG.info("deleting {}, whose data a sound copy has too", folder());
        for (Path folder : folders()) {
            // The notes go last, so that the next start deletes the rest after a crash.
            deleteIn(folder, Files::isDirectory);
            lastEntryNote().delete();
            DurableFiles.deleteTree(folder);
        }
        return true;
    }

    /** Deletes the files of the closed store and its checkpoints. Their names stay: one may stand for an empty log. */
    void deleteStore(SnapshotFiles snapshots) throws IOException {
        DurableFiles.move(data.store(data.newestStore()), data.unfinishedStore());
        DurableFiles.deleteTree(data.unfinishedStore());
        PrivateFiles.claimFolder(data.store(data.newestStore()));
        for (Checkpoint checkpoint : snapshots.newestFirst()) {
            new Note(checkpoint.directory().resolve("CURRENT")).delete();
            deleteIn(checkpoint.directory(), any -> true);
        }
    }

    private static void deleteIn(Path directory, Predicate<Path> isChosen) throws IOException {
        if (DurableFiles.exists(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(isChosen).toList()) {
                    DurableFiles.deleteTree(file);
                }
            }
        }
    }

    /** Returns the space that {@link #deleteStore} frees at least. */
    long storeBytes() throws IOException {
        return DataDirectory.bytesIn(data.store(data.newestStore()));
    }
}
