package io.paddock.server;

import io.paddock.machine.StateBuilder;
import io.paddock.raft.LogPosition;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.client.ClientPorts;
import io.paddock.server.config.ClientPortSettings;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.PrintableLog;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.backup.ZooKeeperData;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

    /** The position of a purged first entry, so that servers that join receive a snapshot. */
    private static final LogPosition POSITION = new LogPosition(1, 1);

    private static final int EXIT_FAILED = 1;
    private static final int EXIT_WRONG_CONFIG = 2;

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
        PrintableLog.install();
        try {
            new ImportMain(ConfigLoader.load(arguments, System.getProperties()).config()).run();
        } catch (ConfigException wrong) {
            System.err.println(wrong.getMessage());
            System.exit(EXIT_WRONG_CONFIG);
        } catch (IOException | RuntimeException failed) {
            System.err.println("The import failed: " + SystemErrors.explain(failed));
            System.exit(EXIT_FAILED);
        }
    }

    private void run() throws IOException {
        refuseRunning();
        refuseExisting();
        List<DirectoryLock> locks = new DataDirectory(root, logRoot).lock();
        ZooKeeperData data =
                ZooKeeperData.read(root.resolve(DataDirectory.ZOOKEEPER), logRoot.resolve(DataDirectory.ZOOKEEPER));
        System.out.println("Read ZooKeeper's data: " + data.znodes() + " znodes, up to transaction 0x"
                + Long.toHexString(data.zxid()) + "; " + data.ephemerals() + " ephemerals are not imported.");
        DataDirectory work = new DataDirectory(root.resolve(WORK), logRoot.resolve(WORK));
        clear(work);
        write(data, work);
        startOnce(work);
        moveInPlace(work);
        clear(work);
        locks.forEach(DirectoryLock::close);
        System.out.println("Imported into " + root
                + ". Start this server first; then start the other servers of its ensemble without data.");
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
        for (Path path : List.of(own.log(), own.checkpoints(), own.store(1), root.resolve("identity"))) {
            if (Files.exists(path)) {
                throw new IOException("Paddock data already exists: " + path
                        + ". If an earlier import was interrupted, remove it and import again");
            }
        }
    }

    private static void clear(DataDirectory work) throws IOException {
        DataDirectory.delete(work.root());
        DataDirectory.delete(work.logRoot());
    }

    private static void write(ZooKeeperData data, DataDirectory work) throws IOException {
        PrivateFiles.claimFolder(work.root());
        Path filled = work.root().resolve("filled");
        SnapshotFiles snapshots = SnapshotFiles.open(work.checkpoints());
        Path target = snapshots.unfinished();
        try (StateStore store = WriteBehindStore.open(filled, StoreSettings.DEFAULT, ImportMain::halt)) {
            data.writeTo(new StateBuilder(store, POSITION.term(), POSITION.index()));
            store.checkpoint(target);
        }
        snapshots.finish(target, POSITION);
        DataDirectory.delete(filled);
    }

    private static void halt(Throwable cause) {
        System.err.println("The import failed: " + cause);
        Runtime.getRuntime().halt(EXIT_FAILED);
    }

    /** Starts a standalone server with the data. That proves that it is complete, and servers that join find a running ensemble. */
    private void startOnce(DataDirectory work) throws IOException {
        int id = config.ensemble().serverId();
        Files.writeString(work.root().resolve("myid"), (id == EnsembleSettings.NO_ID ? 1 : id) + "\n");
        Properties settings = new Properties();
        settings.setProperty("zookeeper.dataDir", work.root().toString());
        settings.setProperty("zookeeper.dataLogDir", work.logRoot().toString());
        settings.setProperty("zookeeper.clientPort", "0");
        settings.setProperty("paddock.clusterName", config.ensemble().clusterName());
        CompletableFuture<HostPort> serving = new CompletableFuture<>();
        StartListener listener = new StartListener() {
            @Override
            public void waitingForPeers() {}

            @Override
            public void serving(HostPort address) {
                serving.complete(address);
            }
        };
        try {
            ServerConfig alone = ConfigLoader.load(new String[0], settings).config();
            PaddockServer server = PaddockServer.start(alone, (reason, cause) -> halt(cause), listener);
            try {
                serving.get();
            } finally {
                server.close();
            }
        } catch (ConfigException | ExecutionException | InterruptedException wrong) {
            throw new IOException("a trial start with the imported data failed: " + wrong, wrong);
        }
    }

    /** Moves the log last: without it, the server refuses to start, so an interrupted import is noticed. */
    private void moveInPlace(DataDirectory work) throws IOException {
        List<Path> made;
        try (Stream<Path> list = Files.list(work.root())) {
            made = list.filter(path -> !STAYS.contains(path.getFileName().toString()))
                    .toList();
        }
        for (Path path : made) {
            Files.move(path, root.resolve(path.getFileName()));
        }
        Files.move(work.log(), new DataDirectory(root, logRoot).log());
    }
}
