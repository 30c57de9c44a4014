package io.paddock.server.migration.command;

import io.paddock.budget.MemoryBudget;
import io.paddock.quorum.Voters;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogContent;
import io.paddock.raft.LogEnd;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.MembershipFactory;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.replica.LogReplayer;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.migration.AcceptorState;
import io.paddock.server.migration.RunningZooKeeper;
import io.paddock.server.migration.StateId;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.FileRules;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.RuleRecords;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperExport;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives the data of a stopped server to ZooKeeper, without asking any other server. It writes the state at the end of its
 * log, and turns Raft's terms into epochs. So ZooKeeper's election prefers the same server as Raft's would, and any majority
 * has every acknowledged write. Every step can be repeated. Owned by one thread.
 */
final class MigrationRollback {

    /** The folder in {@code dataDir} and {@code dataLogDir} that keeps Paddock's files. */
    private static final String KEPT = "paddock-before-going-back";

    /** Only these concern the replicated state. Backups and log files stay. */
    private static final Pattern OWN = Pattern.compile(
            "checkpoints|changes|past-replay|store-[0-9]+|identity|seen-servers|listed-servers|log-directory|applying|skipped-entries(?:\\.copy)?"
                    + "|store\\.replaced|diverged|store-is-damaged|recovery-order|store-is-behind|replacement|operator-secret(?:\\.tmp|\\.html)?|open-operators|purged|imported|"
                    + TakeoverFiles.AUTHENTICATION + "|" + TakeoverFiles.DISABLED + "|" + TakeoverFiles.DECISION);

    private static final long EPOCH_STEP = 100_000;
    private static final int DRY_RUNS_MAX = 5;
    /** The stat and the lengths of a znode in a snapshot. */
    private static final int ZNODE_BYTES = 76;

    private final ServerConfig config;
    private final ZooKeeperProfile zooKeeper;
    private final FatalHandler fatal;
    private final DataDirectory data;
    private final ZooKeeperFolders folders;
    private final Fence fence;
    private final TakeoverFiles takeover;
    private final ZooKeeperExport export;
    /** Empty until ZooKeeper has been asked. Asking again after the dry run would lengthen the pause. */
    private String loadProof = "";

    private boolean mayDropRules;

    MigrationRollback(ServerConfig config, ZooKeeperProfile zooKeeper, FatalHandler fatal) {
        this.zooKeeper = zooKeeper;
        this.config = config;
        this.fatal = fatal;
        this.data = DataDirectory.of(config);
        this.folders = ZooKeeperFolders.of(data);
        this.fence = new Fence(folders);
        this.takeover = new TakeoverFiles(data);
        this.export = new ZooKeeperExport(folders);
    }

    /** Accepts that ZooKeeper enforces no access rules. */
    void dropRules() {
        mayDropRules = true;
    }

    /** Fails if {@link #run} would, while the server still runs. Changes none of its files. */
    void dryRun(boolean mayLeaveEmpty) throws IOException {
        if (!fence.isUp() && data.ownData().isEmpty()) {
            return;
        }
        zooKeeper.user().requireReach(data);
        for (int attempt = 1; hasServed(); attempt++) {
            try {
                withState((replica, end) -> "");
                return;
            } catch (UnusableData | NoSuchFileException maybeChanged) {
                if (attempt == DRY_RUNS_MAX) {
                    requireOthers(mayLeaveEmpty, maybeChanged);
                    return;
                }
            }
        }
    }

    /**
     * Returns a description of the result.
     *
     * @param mayLeaveEmpty whether ZooKeeper may copy the data of the others, if this server's is unusable
     */
    String run(boolean mayLeaveEmpty) throws IOException {
        if (fence.isUp() || data.ownData().isPresent()) {
            zooKeeper.user().requireReach(data);
        } else if (!takeover.isInProgress() && !DurableFiles.exists(data.goingBack())) {
            return "Paddock has no data here, and ZooKeeper's files are unchanged.";
        }
        List<DirectoryLock> locks = data.lock();
        try {
            if (!DurableFiles.exists(result())) {
                boolean isUsed = fence.isUp()
                        || takeover.isInProgress()
                        || data.ownData().isPresent();
                if (!isUsed) {
                    DurableFiles.deleteTree(data.goingBack());
                    return "Paddock has no data here, and ZooKeeper's files are unchanged.";
                }
                String outcome = convert(mayLeaveEmpty);
                DurableFiles.replace(result(), outcome.getBytes(StandardCharsets.UTF_8));
            }
            String outcome = Files.readString(result());
            setOwnFilesAside();
            zooKeeper.user().takeBack(data);
            fence.lift();
            DurableFiles.deleteTree(data.goingBack());
            return outcome;
        } finally {
            locks.forEach(DirectoryLock::close);
        }
    }

    /** Exists once ZooKeeper's files are complete. */
    private Path result() {
        return data.goingBack().resolve("result");
    }

    /** From here on, Paddock does not start. */
    private void begin() throws IOException {
        if (!DurableFiles.exists(data.goingBack())) {
            DurableFiles.deleteTree(data.root().resolve(KEPT));
            DurableFiles.deleteTree(data.logRoot().resolve(KEPT));
            PrivateFiles.claimFolder(data.goingBack());
            DurableFiles.forceDirectory(data.root());
        }
    }

    private void replaceZooKeepersFiles() throws IOException {
        if (!fence.isUp() && new RunningZooKeeper(config, folders).evidence().isPresent()) {
            throw new IOException("a ZooKeeper runs with this configuration, and has its own data: stop it first");
        }
        if (!DurableFiles.exists(data.goingBack())) {
            export.forgetKept();
            if (fence.isFinal()) {
                // The stop of the server may have interrupted this, and left version-2 as a link that leads nowhere.
                new StaleFiles(folders).retire();
            }
        }
        begin();
        fence.raise();
        export.setOldFilesAside();
    }

    private String convert(boolean mayLeaveEmpty) throws IOException {
        if (!hasServed()) {
            begin();
            keepVote(RaftNode.storedTerm(raft(data)));
            return "Paddock has not served here. ZooKeeper continues with its own files.";
        }
        try {
            return withState(this::write);
        } catch (UnusableData lost) {
            requireOthers(mayLeaveEmpty, lost);
            replaceZooKeepersFiles();
            return "ZooKeeper has no data here. Start it only when the other servers have a leader without it.";
        }
    }

    private void requireOthers(boolean mayLeaveEmpty, IOException loss) throws IOException {
        String problem = "this server cannot give ZooKeeper its data, because " + loss.getMessage();
        RaftSettings raft = raft(data);
        if (RaftMember.voters(raft.members()).equals(Set.of(raft.serverId()))) {
            throw new IOException(
                    problem
                            + ". No other voter has it, so --without-data would leave ZooKeeper empty: recover this server first (docs/recover/servers.md)",
                    loss);
        }
        Voters voters = RaftMember.votes(raft.members());
        if (voters.isQuorumWhere(voter -> voter == raft.serverId())) {
            throw new IOException(
                    problem
                            + ". Its weight makes it a quorum alone, so its empty ZooKeeper could lead: recover this server first (docs/recover/servers.md)",
                    loss);
        }
        if (!mayLeaveEmpty) {
            throw new IOException(
                    problem + ". Let the other servers go back first, and then use --without-data here", loss);
        }
    }

    private RaftSettings raft(DataDirectory files) throws IOException {
        return MembershipFactory.raft(config, RecordFile.serverAt(data.root()), files.log(), new KeyFiles());
    }

    private ServerRecord identity(RaftSettings raft) throws IOException {
        return new RecordFile(data.root(), data.log(), raft.cluster(), raft.serverId()).read();
    }

    private boolean hasServed() throws IOException {
        RaftSettings raft = raft(data);
        return !takeover.isInProgress()
                || RaftNode.logContent(raft) == LogContent.ENTRIES
                || identity(raft).loss().isPresent();
    }

    /** Builds the state at the end of the log in a copy, and passes it on if ZooKeeper can use it. */
    private String withState(StateUse use) throws IOException {
        RaftSettings raft = raft(data);
        ServerRecord identity = identity(raft);
        boolean hasLog = RaftNode.logContent(raft) == LogContent.ENTRIES;
        Optional<String> loss = identity.loss().or(() -> hasLog ? Optional.empty() : Optional.of("its log is missing"));
        Path damageNote = data.root().resolve("store-is-damaged");
        if (loss.isEmpty() && DurableFiles.exists(damageNote)) {
            loss = Optional.of("see " + damageNote);
        }
        if (loss.isPresent()) {
            throw new UnusableData("it lacks a part of its data: " + loss.get());
        }
        StateOpener opener = new StateOpener(config.storage(), new ServerStatistics(), new MemoryBudget(0), fatal);
        try (DataImage image = DataImage.nextTo(data)) {
            image.fill(data);
            DataDirectory copy = image.copy();
            PrivateFiles.claimFolder(copy.trialStore());
            try (LogReplayer replica = LogReplayer.ofStoppedServer(
                    copy, copy.trialStore(), opener::open, config.storage().skippedEntries())) {
                LogEnd end = RaftNode.applyWholeLog(raft(copy), replica, SnapshotFiles.open(copy.checkpoints()));
                requireSameVoters(end, raft);
                requireNoRules(replica);
                zooKeeper.requireSameLayout(config);
                requireLoadable(replica, copy.root().resolve("snapshot"));
                return use.apply(replica, end);
            }
        } catch (DamagedLogException | StoreException damaged) {
            throw new UnusableData(String.valueOf(damaged.getMessage()));
        }
    }

    private void requireNoRules(LogReplayer replica) throws IOException {
        if (mayDropRules) {
            return;
        }
        RuleBook stored = RuleRecords.in(replica.store()).book();
        Optional<FileRules> own = new AccessControl(config, AccessPolicy::isPrivileged, () -> {}).own();
        if (stored.with(stored.file().or(() -> own)).protectsAnything()) {
            throw new IOException(
                    "ZooKeeper knows neither access rules nor tenants. It would give every client each znode that"
                            + " no ACL protects, and accept the passwords that ACLs name, also revoked ones. To accept that, add "
                            + MigrateArguments.WITHOUT_RULES);
        }
    }

    private void requireLoadable(LogReplayer replica, Path scratch) throws IOException {
        if (replica.machine().position().index() < 0) {
            throw new UnusableData("it has not received any yet");
        }
        try (FrozenTree tree = replica.store().freeze()) {
            ZooKeeperExport.Size size = ZooKeeperExport.Size.of(tree);
            zooKeeper.requireBufferFor(size);
            if (!size.ttlPath().isEmpty()) {
                zooKeeper.requireTtl(size.ttlPath(), config);
            }
            // ZooKeeper writes a second snapshot when it starts.
            long needed = 2 * (size.bytes() + ZNODE_BYTES * size.znodes());
            Path disk = DurableFiles.exists(folders.snapshots()) ? folders.snapshots() : data.root();
            if (Files.getFileStore(disk).getUsableSpace() < needed) {
                throw new IOException("ZooKeeper's snapshots need " + needed + " free bytes in " + disk);
            }
            if (loadProof.isEmpty()) {
                loadProof = new LoadProof(zooKeeper, takeover.profile(), size).run(() -> {
                    ZooKeeperExport.writeSnapshot(
                            scratch, tree, replica.machine().sessions(), zooKeeper.unknownKinds());
                    return scratch;
                });
            }
        }
    }

    /** The leader that this server has elected may go back later. It must not win against ZooKeeper's new writes then. */
    private void keepVote(long term) throws IOException {
        Optional<StateId> chosen = takeover.decision().flatMap(AcceptorState::seal);
        if (term > 0 && chosen.isPresent()) {
            export.raiseAcceptedEpoch(acceptedEpochFor(chosen.get().firstZxid(), term));
        }
    }

    /** Rounds up, because a ZooKeeper refuses a leader whose epoch is below its own. The terms of the servers may differ. */
    static long acceptedEpochFor(long zxid, long currentTerm) {
        // A leader begins its transactions with its term, if that is higher.
        long epoch = zxidFor(Math.max(zxid, currentTerm << Integer.SIZE), currentTerm) >>> Integer.SIZE;
        return (epoch / EPOCH_STEP + 1) * EPOCH_STEP;
    }

    private void requireSameVoters(LogEnd end, RaftSettings raft) throws IOException {
        Voters voters = RaftMember.votes(end.members());
        Voters listed = RaftMember.votes(raft.members());
        if (!voters.ids().isEmpty() && !voters.equals(listed)) {
            throw new IOException("the ensemble has the voters " + voters + ", but the configuration lists " + listed
                    + ". ZooKeeper needs the same ones: correct the server.N lines"
                    + (voters.hasGroups() || listed.hasGroups() ? ", groups and weights" : ""));
        }
    }

    private String write(LogReplayer replica, LogEnd end) throws IOException {
        Position position = replica.machine().position();
        replaceZooKeepersFiles();
        long zxid = zxidFor(position.zxid(), end.last().term());
        try (FrozenTree tree = replica.store().freeze()) {
            export.write(
                    tree,
                    replica.machine().sessions(),
                    zxid,
                    acceptedEpochFor(position.zxid(), end.currentTerm()),
                    zooKeeper.unknownKinds());
        }
        return loadProof + "\nWrote " + position.znodes() + " znodes and "
                + replica.machine().sessions().size() + " sessions for ZooKeeper, at transaction "
                + ZooKeeperFolders.text(zxid) + ". The snapshot is readable for user "
                + zooKeeper.user().id() + "."
                + (zooKeeper.unknownKinds().isEmpty() ? "" : " Containers and TTL znodes are persistent now.");
    }

    /**
     * Orders logs as Raft does: by their last term, and then by their length. A term counts twice, because the log with the
     * earlier term may have a counter that has overflowed into the epoch.
     */
    static long zxidFor(long zxid, long term) {
        return zxid + ((2 * term + 1) << Integer.SIZE);
    }

    private void setOwnFilesAside() throws IOException {
        PastFiles.delete(data);
        List<Path> own = new ArrayList<>();
        try (Stream<Path> files = Files.list(data.root())) {
            files.filter(file -> OWN.matcher(file.getFileName().toString()).matches())
                    .forEach(own::add);
        }
        if (DurableFiles.exists(data.log())) {
            own.add(data.log());
        }
        for (Path path : own) {
            Path kept = path.resolveSibling(KEPT);
            PrivateFiles.createFolders(kept);
            DurableFiles.move(path, kept.resolve(path.getFileName()));
        }
        takeover.end();
        DurableFiles.forceDirectory(data.root());
        DurableFiles.forceDirectory(data.logRoot());
    }

    private interface StateUse {
        String apply(LogReplayer replica, LogEnd end) throws IOException;
    }

    /** This server lacks data that it may have acknowledged. */
    private static final class UnusableData extends IOException {
        private static final long serialVersionUID = 1;

        private UnusableData(String reason) {
            super(reason);
        }
    }
}
