package io.paddock.server.migration.command;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.RunningZooKeeper;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.process.LaunchNote;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.Printable;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.security.auth.AccessPolicyFactory;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.HistoryChangedException;
import io.paddock.server.storage.zookeeper.Inventory;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out what would prevent or change a takeover on this machine. Changes no file or znode. Not thread-safe. */
public final class MigrationCheck {

    /** More than the longest time without service that {@code bin/bench --special takeover} has shown. */
    private static final int PAUSE_MS = 3_000;
    /** The Java client pauses for up to 2 s between its attempts. */
    private static final int RECONNECT_MS = 2_000;

    private static final int ZNODE_BYTES = 100;
    /** The copy, and a second one while it is compacted or fetched from another server. */
    private static final int COPIES = 2;

    private static final long LOG_BYTES = 256 << 20;
    private static final int SMALL_OVERHEAD_BYTES = 100;

    /** The importance of a finding. */
    public enum Level {
        OK,
        CHANGES,
        PREVENTS
    }

    /** A line of the report. */
    public record Finding(Level level, String text) {}

    private final ServerConfig config;
    private final DataDirectory data;
    private final ZooKeeperFolders folders;
    private final List<Finding> findings = new ArrayList<>();

    public MigrationCheck(ServerConfig config) {
        this.config = config;
        this.data = DataDirectory.of(config);
        this.folders = ZooKeeperFolders.of(data);
    }

    /**
     * Returns the findings.
     *
     * @param schemes the schemes that an ACL may name under this configuration
     */
    public List<Finding> run(List<Notice> notices, Set<String> schemes) throws IOException {
        LaunchNote.FILES.text().ifPresent(text -> add(Level.OK, text));
        LaunchNote.IGNORED.value().ifPresent(options -> add(Level.CHANGES, "this Java cannot use " + options));
        LaunchNote.NEEDLESS.value().ifPresent(names -> add(Level.OK, "Paddock does not use " + names));
        Launcher.warnings().forEach(warning -> add(Level.CHANGES, warning));
        LaunchNote.POSTPONED
                .value()
                .ifPresent(options -> add(
                        Level.CHANGES,
                        "these options open ports that ZooKeeper has, so they count from Paddock's next restart: "
                                + options));
        LaunchNote.WITHHELD
                .value()
                .ifPresent(options -> add(
                        Level.CHANGES,
                        "these options would take ZooKeeper's memory or files, so they count from Paddock's next restart: "
                                + options));
        notices.forEach(
                notice -> add(notice.level() == Notice.Level.WARNING ? Level.CHANGES : Level.OK, notice.text()));
        add(Level.OK, config.operators().describe());
        if (checkFolders()) {
            checkData(AccessPolicyFactory.usableSchemes(config, schemes));
        }
        return List.copyOf(findings);
    }

    private void add(Level level, String text) {
        findings.add(new Finding(level, Printable.of(text)));
    }

    private boolean checkFolders() throws IOException {
        if (DurableFiles.exists(data.goingBack())) {
            add(
                    Level.PREVENTS,
                    "this server is going back to ZooKeeper: run '" + Launcher.migrateCommand() + " back' again");
            return false;
        }
        if (data.ownData().isPresent() || (new Fence(folders).isUp() && !new TakeoverFiles(data).isInProgress())) {
            add(Level.PREVENTS, "Paddock has already served with " + data.root() + ": start it as usual");
            return false;
        }
        for (Path folder :
                new LinkedHashSet<>(List.of(data.root(), data.logRoot(), folders.snapshots(), folders.logs()))) {
            if (!DurableFiles.isDirectory(folder) || !Files.isWritable(folder)) {
                add(
                        Level.PREVENTS,
                        folder + " is not a folder in which the user " + System.getProperty("user.name")
                                + " can write");
                return false;
            }
        }
        String owner = Files.getOwner(folders.logs()).getName();
        if (!owner.equals(System.getProperty("user.name"))) {
            add(
                    Level.CHANGES,
                    "Paddock's files would not belong to " + owner + ", as ZooKeeper's do: run this as that user");
        }
        if (new Fence(folders).isUp()) {
            add(Level.OK, "ZooKeeper has stopped here and cannot start, because the switch has begun");
            return true;
        }
        Optional<String> runs = new RunningZooKeeper(config, folders).evidence();
        add(
                runs.isPresent() ? Level.OK : Level.CHANGES,
                runs.map(evidence -> "ZooKeeper runs (" + evidence + ")")
                        .orElse("no ZooKeeper runs here with this configuration, so a switch would begin at once"));
        BehaviourCheck behaviour = new BehaviourCheck(config);
        (runs.isPresent() ? behaviour.ofRunning() : behaviour.ofStopped())
                .forEach(finding -> add(finding.level(), finding.text()));
        if (runs.isPresent() && !new TakeoverFiles(data).isInProgress()) {
            findings.add(new FreeMemory(Path.of("/"))
                    .compareWith(
                            Runtime.getRuntime().maxMemory() + config.storage().cacheBytesMax()));
        }
        return true;
    }

    private void checkData(Set<String> schemes) throws IOException {
        Inventory inventory;
        try {
            inventory = Inventory.of(folders);
        } catch (HistoryChangedException | NoSuchFileException changed) {
            checkData(schemes);
            return;
        } catch (IOException unreadable) {
            add(Level.PREVENTS, SystemErrors.explain(unreadable));
            return;
        }
        add(
                Level.OK,
                "about " + inventory.znodes() + " znodes with " + megabytes(inventory.bytes()) + ", up to transaction "
                        + ZooKeeperFolders.text(inventory.lastZxid()));
        if (inventory.longestBytes() + SMALL_OVERHEAD_BYTES > config.limits().frameBytesMax()) {
            add(
                    Level.CHANGES,
                    inventory.longestPath() + " has had " + inventory.longestBytes()
                            + " bytes, which clients cannot write again: raise jute.maxbuffer");
        }
        inventory.schemes().forEach((scheme, path) -> {
            if (!schemes.contains(scheme)) {
                add(
                        Level.CHANGES,
                        "no client can authenticate with the scheme " + scheme + " here, which the ACL of " + path
                                + " uses");
            }
        });
        long needed = COPIES * (inventory.bytes() + ZNODE_BYTES * inventory.znodes()) + LOG_BYTES;
        long free = Files.getFileStore(data.root()).getUsableSpace();
        add(
                free < needed ? Level.PREVENTS : Level.OK,
                "Paddock needs " + megabytes(needed) + " in " + data.root() + ", and " + megabytes(free) + " are free");
        checkSessions(inventory.timeoutsMs());
    }

    private void checkSessions(Map<Long, Integer> timeoutsMs) {
        if (timeoutsMs.keySet().stream().anyMatch(id -> ZnodeOwner.kindOf(id) != ZnodeOwner.Kind.EPHEMERAL)) {
            add(
                    Level.PREVENTS,
                    "some session ids begin with 0xff, as with a server id of 255 or ZooKeeper before 3.4.6");
        }
        if (timeoutsMs.isEmpty()) {
            add(Level.OK, "no session is open");
            return;
        }
        int shortest =
                timeoutsMs.values().stream().min(Comparator.naturalOrder()).orElseThrow();
        boolean isShort = shortest <= PAUSE_MS + RECONNECT_MS;
        add(
                isShort ? Level.CHANGES : Level.OK,
                "the shortest session time-out is " + shortest
                        + " ms, and the expected pause is up to " + PAUSE_MS + " ms"
                        + (isShort ? ": such a client may give up its session before it has reconnected" : ""));
    }

    private static String megabytes(long bytes) {
        return ((bytes + (1 << 20) - 1) >> 20) + " MB";
    }
}
