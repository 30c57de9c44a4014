package io.paddock.server.tool;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.PaddockStarter;
import io.paddock.server.client.ClientPorts;
import io.paddock.server.config.ClientPortSettings;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.migration.command.BackupAdvice;
import io.paddock.server.migration.warmup.StandaloneWarmUp;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Imports the data of a stopped ZooKeeper server: {@code ImportMain [zoo.cfg]}, with the configuration of that server. Its files stay unchanged.
 *
 * <p>Exit status: 0 when it is done, 1 when it could not be, 2 when the configuration is wrong.
 */
public final class ImportMain {
    /** The folder of an import that is not complete yet. */
    private static final String WORK = "import.unfinished";
    /** Files that stay in that folder: the log is moved last, and each directory has its own copy of the others. */
    private static final Set<String> STAYS =
            Set.of(DataDirectory.RAFT, DataDirectory.LOG_PLACE, DirectoryLock.FILE, "myid");

    private static final ToolRunner RUNNER = new ToolRunner("The import failed: ");

    private final ServerConfig config;
    private final Path root;
    private final Path logRoot;

    private ImportMain(ServerConfig config) {
        this.config = config;
        this.root = config.storage().dataDir();
        this.logRoot = config.storage().dataLogDir();
    }

    /** Runs it. */
    public static void main(String[] arguments) {
        Launcher.warnings().forEach(warning -> System.err.println("Warning: " + warning));
        RUNNER.run(() -> new ImportMain(
                        ConfigLoader.load(arguments, System.getProperties()).config())
                .run());
    }

    private void run() throws IOException {
        refuseObserver();
        refuseRunning();
        refuseExisting();
        List<DirectoryLock> locks = new DataDirectory(root, logRoot).lock();
        DataDirectory work = new DataDirectory(root.resolve(WORK), logRoot.resolve(WORK));
        clear(work);
        write(work);
        // That proves that the data is complete, and servers that join find a running ensemble.
        StandaloneWarmUp.run(config, work, new PaddockStarter(RUNNER::halt));
        moveInPlace(work);
        clear(work);
        locks.forEach(DirectoryLock::close);
        System.out.println("Imported into " + root
                + ". Start this server first; then start the other servers of its ensemble without data."
                + " It serves once a quorum runs.");
        System.out.println(BackupAdvice.afterImport(config));
    }

    /** The empty voters would wait for a leader with the data, and an observer never leads. */
    private void refuseObserver() throws IOException {
        if (config.ensemble().self().filter(own -> own.role() == Role.OBSERVER).isPresent()) {
            throw new IOException("this server is an observer, which cannot lead the others. Import on the last leader,"
                    + " or make this server a participant in the server.N lines of all servers");
        }
    }

    /** Later writes of a running server would be lost. */
    private void refuseRunning() throws IOException {
        ClientPortSettings ports = config.clientPort();
        for (HostPort port : List.of(ports.listen(), ports.secureListen())) {
            if (!port.isNone()) {
                try {
                    ClientPorts.checkFree(port.resolve());
                } catch (IOException taken) {
                    throw new IOException("a server still listens on " + port + ": stop ZooKeeper first", taken);
                }
            }
        }
    }

    private void refuseExisting() throws IOException {
        DataDirectory own = new DataDirectory(root, logRoot);
        if (own.ownData().isPresent()) {
            throw new IOException(
                    "Paddock data already exists: " + own.ownData().orElseThrow()
                            + ". If an earlier import was interrupted, remove it and import again");
        }
        if (DurableFiles.exists(own.takeover()) || new Fence(ZooKeeperFolders.of(own)).isUp()) {
            throw new IOException("a migration has begun with these files, so they may be out of date: run '"
                    + Launcher.migrateCommand() + " back' first");
        }
    }

    private static void clear(DataDirectory work) throws IOException {
        DataDirectory.delete(work.root());
        DataDirectory.delete(work.logRoot());
    }

    private void write(DataDirectory work) throws IOException {
        PrivateFiles.claimFolder(work.root());
        SnapshotFiles snapshots = SnapshotFiles.open(work.checkpoints());
        Path target = snapshots.unfinished();
        ZooKeeperFolders folders = ZooKeeperFolders.of(DataDirectory.of(config));
        try (ZooKeeperCopy copy =
                ZooKeeperCopy.load(folders, work.root().resolve("filled"), ImportMain::halt, (znodes, total) -> {})) {
            copy.follow(Integer.MAX_VALUE);
            copy.applyHeld();
            if (copy.digests().differsAfter(0)) {
                System.err.println(copy.digests().text());
            }
            copy.lostAcls().ifPresent(System.err::println);
            // Closing the sessions takes a zxid too.
            long zxid = copy.lastZxid() + 1;
            int ephemerals = copy.closeSessions(zxid);
            System.out.println("Read ZooKeeper's data: " + copy.complete().znodes() + " znodes, up to transaction "
                    + ZooKeeperFolders.text(zxid) + "; " + ephemerals + " ephemerals are not imported.");
            // Random, because each import begins a log of its own, even with the same tree.
            copy.bootstrap(
                    ClusterId.after(ClusterId.NONE, ThreadLocalRandom.current().nextLong()));
            copy.save(zxid, copy.timeMs(), target);
        }
        snapshots.finish(target, ZooKeeperCopy.POSITION);
    }

    private static void halt(Throwable cause) {
        RUNNER.halt("cannot write the store", cause);
    }

    /** Moves the log last: without it, the server refuses to start, so an interrupted import is noticed. */
    private void moveInPlace(DataDirectory work) throws IOException {
        List<Path> made;
        try (Stream<Path> list = Files.list(work.root())) {
            made = list.filter(path -> !STAYS.contains(path.getFileName().toString()))
                    .toList();
        }
        for (Path path : made) {
            DurableFiles.move(path, root.resolve(path.getFileName()));
        }
        DurableFiles.move(work.log(), new DataDirectory(root, logRoot).log());
    }
}
