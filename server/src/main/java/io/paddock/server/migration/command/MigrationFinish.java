package io.paddock.server.migration.command;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.ZooKeeperProcess;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The step {@code finalize}. A server retires ZooKeeper's files by itself, so this step only has work where the server must
 * not or cannot: for a release of ZooKeeper that could start empty, or for files that only root may move.
 */
record MigrationFinish(ServerConfig config, MigrateArguments arguments, Consumer<String> out) {

    void run() throws IOException {
        DataDirectory data = DataDirectory.of(config);
        TakeoverFiles migration = new TakeoverFiles(data);
        requireServingPaddock(migration);
        requireDisabledZooKeeper(migration, arguments);

        List<Path> places = new StaleFiles(ZooKeeperFolders.of(data)).retire();

        out.accept("Finalized on this machine. A job that copies version-2 now fails.");
        if (!places.isEmpty()) {
            out.accept("ZooKeeper's old files are in "
                    + places.stream().map(Path::toString).collect(Collectors.joining(" and "))
                    + ". Paddock does not need them, so you can delete them.");
        }
        out.accept(BackupAdvice.schedule(config));
    }

    /** Fails unless ZooKeeper cannot start without its files, or the operator confirms that nothing starts it. */
    static void requireDisabledZooKeeper(TakeoverFiles migration, MigrateArguments arguments) throws IOException {
        if (migration.needsDisabledZooKeeper() && !arguments.has(MigrateArguments.DISABLED)) {
            throw unchanged(
                    "Paddock moves ZooKeeper's old files aside, and ZooKeeper 3.4 or 3.5 would then start with an"
                            + " empty tree. Disable its service, and confirm that with " + MigrateArguments.DISABLED
                            + ".");
        }
    }

    /** Otherwise ZooKeeper's files may be the only ones, or the newer ones. */
    private void requireServingPaddock(TakeoverFiles migration) throws IOException {
        DataDirectory data = migration.data();
        data.refuseGoingBack();
        if (migration.isInProgress()) {
            throw unchanged("Paddock has not served here yet: run '" + Launcher.migrateCommand() + " switch' first.");
        }
        if (!DurableFiles.exists(data.log()) || !DirectoryLock.isHeld(data.root())) {
            throw unchanged("No server of Paddock runs with " + data.root()
                    + ". Start it, check your data, and run this command again.");
        }
        // Only a server that the scripts have started has a status.
        String status = migration.status();
        if (!status.isEmpty() && !status.startsWith("serving")) {
            throw unchanged("The server of Paddock with " + data.root() + " has not served since its start, so it may"
                    + " lack data. See its log, and run this command again when it serves.");
        }
        Optional<ZooKeeperProcess> zooKeeper = ZooKeeperProcess.find(config);
        if (zooKeeper.isPresent()) {
            throw unchanged("ZooKeeper runs with these files (process "
                    + zooKeeper.get().pid() + "). Stop and disable it first.");
        }
    }

    private static MigrationSteps.Failure unchanged(String reason) {
        return new MigrationSteps.Failure(reason + " Nothing has changed.");
    }
}
