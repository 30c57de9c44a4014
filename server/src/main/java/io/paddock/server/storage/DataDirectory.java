package io.paddock.server.storage;

import io.paddock.clients.OperatorSecret;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.Launcher;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The layout of a data directory: {@code store-N} holds the state, {@code checkpoints} the snapshots, {@code raft} the log and {@code changes} recent changes for readers. While a snapshot
 * replaces the state, two stores exist. The one with the higher number is valid; it gets its name when it is complete.
 *
 * @param root {@code dataDir}
 * @param logRoot {@code dataLogDir}
 */
public record DataDirectory(Path root, Path logRoot) {

    private static final String STORE = "store-";
    public static final String RAFT = "raft";
    /** Names the {@code dataLogDir} of the last start. */
    public static final String LOG_PLACE = "log-directory";

    /** Where ZooKeeper 3.9.5 has its data. */
    public static final String ZOOKEEPER = "version-2";

    /** The file among ZooKeeper's logs that keeps it from starting. */
    public static final String ZOOKEEPER_FENCE = "log.7fffffffffffffff";

    /** The directory that keeps ZooKeeper from starting once {@code version-2} is gone. */
    public static final String ZOOKEEPER_BLOCKER = "initialize";

    /** Returns the directories of a configuration. */
    public static DataDirectory of(ServerConfig config) {
        return new DataDirectory(config.storage().dataDir(), config.storage().dataLogDir());
    }

    /** Returns one of the files that show that a server has used these directories. */
    public Optional<Path> ownData() throws IOException {
        for (Path path : List.of(log(), checkpoints(), store(1), root.resolve("identity"))) {
            if (DurableFiles.exists(path)) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** Exists from {@code migrate prepare} until this server has served for the first time. */
    public Path takeover() {
        return root.resolve("takeover");
    }

    /** Exists while {@code migrate back} is not complete. */
    public Path goingBack() {
        return root.resolve("going-back");
    }

    /** See {@link OperatorSecret}. */
    public Path operatorSecret() {
        return root.resolve(OperatorSecret.NAME);
    }

    /** See {@link LoginPage}. */
    public Path loginPage() {
        return root.resolve(OperatorSecret.NAME + ".html");
    }

    /** Has the number of the last purge that this server has completed. */
    public Path purged() {
        return root.resolve("purged");
    }

    /** Makes this server repeat the last purge, which the sender of a snapshot may not have completed. */
    public void forgetPurge() throws IOException {
        if (Files.deleteIfExists(purged())) {
            DurableFiles.forceDirectory(root);
        }
    }

    /** The directories whose files go away by themselves within minutes. */
    public List<Path> temporary() {
        return List.of(transfers(), replay(), trialStore(), unfinishedStore(), replacedStore());
    }

    public Path checkpoints() {
        return root.resolve("checkpoints");
    }

    /** A state that is being built to replace the current one. */
    public Path unfinishedStore() {
        return root.resolve("restore.unfinished");
    }

    /** A state that is built to verify a backup, and then waits for its restore. */
    public Path trialStore() {
        return root.resolve("restore.trial");
    }

    /** A store that a snapshot or a backup has replaced, until it is deleted in the background. */
    public Path replacedStore() {
        return root.resolve("store.replaced");
    }

    /** Makes a closed store the {@link #replacedStore}, or deletes it if the last one is still there. */
    public void discardStore(int number) throws IOException {
        if (DurableFiles.exists(replacedStore())) {
            delete(store(number));
        } else {
            DurableFiles.move(store(number), replacedStore());
        }
    }

    /** The temporary files of the AdminServer's commands {@code snapshot} and {@code restore}. */
    public Path transfers() {
        return root.resolve("admin-transfers");
    }

    /** Recent changes for readers of the HTTP API. */
    public Path changes() {
        return root.resolve("changes");
    }

    /** Old checkpoints. */
    public Path past() {
        return root.resolve("past");
    }

    /** Old log segments. Without a {@code dataLogDir}, this is {@link #past}. */
    public Path pastLog() {
        return logRoot.resolve("past");
    }

    /** The scratch store and the results for requests about the past. */
    public Path replay() {
        return root.resolve("past-replay");
    }

    public Path log() {
        return logRoot.resolve(RAFT);
    }

    /**
     * Locks the directory against other servers and checks that this process can write there. Call this first.
     *
     * @throws IOException if another server uses the directory, or if it is not writable
     */
    public List<DirectoryLock> lock() throws IOException {
        List<DirectoryLock> locks = new ArrayList<>();
        try {
            for (Path directory : new LinkedHashSet<>(List.of(root, logRoot))) {
                DirectoryCheck.run(directory);
                locks.add(DirectoryLock.take(directory));
            }
            return locks;
        } catch (IOException refused) {
            locks.forEach(DirectoryLock::close);
            throw refused;
        }
    }

    /**
     * Creates missing folders, closes them to other users, and removes the remains of a store that was being replaced.
     *
     * @throws IOException also if the directory holds only ZooKeeper's data
     */
    public void prepare() throws IOException {
        refuseGoingBack();
        refuseLogElsewhere();
        if (!DurableFiles.exists(log())
                && !DurableFiles.exists(logRoot.resolve(ZOOKEEPER).resolve(ZOOKEEPER_FENCE))) {
            refuseZooKeepers(root);
            refuseZooKeepers(logRoot);
        }
        PrivateFiles.claimFolder(log());
        PrivateFiles.claimFolder(checkpoints());
        // Relative, so that a copy of the directory is complete.
        String place = logRoot.equals(root) ? "." : logRoot.toAbsolutePath().toString();
        DurableFiles.replace(root.resolve(LOG_PLACE), (place + "\n").getBytes(StandardCharsets.UTF_8));
        delete(unfinishedStore());
        delete(trialStore());
        delete(replacedStore());
        delete(transfers());
        delete(replay());
        int newest = newestStore();
        for (Path old : stores()) {
            if (!old.equals(store(newest))) {
                delete(old);
            }
        }
        PrivateFiles.claimFolder(store(newest));
    }

    /** Fails if ZooKeeper may have got this server's data. */
    public void refuseGoingBack() throws IOException {
        if (DurableFiles.exists(goingBack())) {
            throw new IOException("this server is going back to ZooKeeper; if that was interrupted, run '"
                    + Launcher.migrateCommand() + " back' again");
        }
    }

    /** After a change of dataLogDir, a server would otherwise miss its log or use an old one. */
    private void refuseLogElsewhere() throws IOException {
        Path note = root.resolve(LOG_PLACE);
        Path last = DurableFiles.exists(note) ? placeIn(note) : root;
        Path left = last.resolve(RAFT);
        boolean isMoved = last.equals(logRoot)
                || !DurableFiles.exists(left)
                || (DurableFiles.exists(logRoot) && Files.isSameFile(last, logRoot));
        // The first release writes no note.
        if (isMoved || (!DurableFiles.exists(note) && DurableFiles.exists(log()))) {
            return;
        }
        String setting = logRoot.equals(root) ? "has no dataLogDir" : "has dataLogDir=" + logRoot;
        String move = DurableFiles.exists(log()) ? "Move the older log away from " + log() + ", then move" : "Move";
        throw new IOException("the log of this server is still in " + left + ", but the configuration " + setting
                + ". Nothing is lost. " + move + " it (mv " + left + " " + logRoot + "/), or set dataLogDir=" + last);
    }

    /** A corrupt note names no log. The admission still notices one that is missing or old. */
    private Path placeIn(Path note) throws IOException {
        try {
            String place = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(DeviceReader.readOrZeros(note)))
                    .toString()
                    .strip();
            return place.isEmpty() ? logRoot : root.resolve(place).normalize();
        } catch (CharacterCodingException | InvalidPathException corrupt) {
            return logRoot;
        }
    }

    private static void refuseZooKeepers(Path directory) throws IOException {
        Path data = directory.resolve(ZOOKEEPER);
        if (!DurableFiles.isDirectory(data)) {
            return;
        }
        try (Stream<Path> files = Files.list(data)) {
            if (files.anyMatch(file -> file.getFileName().toString().matches("(snapshot|log)\\..*"))) {
                throw new IOException(data + " holds the data of a ZooKeeper server: take over with '"
                        + Launcher.migrateCommand() + " switch', or import it with "
                        + Launcher.importCommand()
                        + " (docs/zookeeper/migrate.md). To start without it, set another dataDir");
            }
        }
    }

    /** The number of the valid store; 1 if none exists. */
    public int newestStore() throws IOException {
        return stores().stream().mapToInt(DataDirectory::number).max().orElse(1);
    }

    public Path store(int number) {
        return root.resolve(STORE + number);
    }

    private List<Path> stores() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            return files.filter(file -> number(file) > 0).sorted().toList();
        }
    }

    /** The number of a store, 0 for any other file. */
    private static int number(Path file) {
        String name = file.getFileName().toString();
        return name.matches(STORE + "[1-9][0-9]{0,8}") ? Integer.parseInt(name.substring(STORE.length())) : 0;
    }

    public static void delete(Path directory) throws IOException {
        if (!DurableFiles.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(DataDirectory::deleteOne);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static void deleteOne(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the size of a file or a directory. An estimate, because others may be deleting files. */
    public static long bytesIn(Path path) {
        File[] children = path.toFile().listFiles();
        return children == null
                ? path.toFile().length()
                : Stream.of(children)
                        .mapToLong(child -> bytesIn(child.toPath()))
                        .sum();
    }
}
