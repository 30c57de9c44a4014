package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.server.config.Periods;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.OwnData;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.OrderFile;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.reconfig.RaftMembers;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.backup.NewestBackup;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the store at a start, and knows whether it is corrupt.
 *
 * <p>The thread that starts the server calls {@link #open}, then admission decides, perhaps for {@link #planSetAside}, and then
 * {@link #state} returns the store for Raft. The methods that are used afterwards are thread-safe.
 */
public final class StoreCondition implements OwnData {

    static final String RESTART_REASON = "its store is damaged";

    private static final Logger LOG = LoggerFactory.getLogger(StoreCondition.class);

    /** The tables of a usual store are checked before it serves. The scan finds damage in the rest. */
    private static final long START_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The search for a bad sector delays the exit after any failure of the store. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ServerConfig config;
    private final DataDirectory data;
    private final DamagedFiles files;
    private final RestartHandler restart;
    private final StoredLog log;
    private final Set<Integer> voters;
    private volatile Optional<PublishedState> opened = Optional.empty();
    private Optional<String> logCorruption = Optional.empty();
    private volatile boolean isBehind;
    private boolean isNew;
    private volatile Optional<String> damage = Optional.empty();
    private volatile boolean isRunning;
    private volatile boolean isUnchecked;

    /** Creates the condition without reading the disk. */
    public StoreCondition(ServerConfig config, DataDirectory data, RestartHandler restart) {
        this.restart = restart;
        this.config = config;
        this.data = data;
        this.files = new DamagedFiles(data, DamagedFiles.Space.REAL);
        this.log = new StoredLog(
                RaftSettings.logDirectory(data.log(), config.ensemble().clusterName()));
        this.voters = RaftMember.voters(
                config.ensemble().members().stream().map(RaftMembers::raft).toList());
    }

    Path directory() throws IOException {
        return data.store(data.newestStore());
    }

    Periods periods() {
        return config.periods();
    }

    /**
     * Opens the store and checks it briefly, unless a migration from ZooKeeper has just written it. Rebuilds a corrupt or
     * missing store if this server's own files are enough.
     *
     * @throws IOException if it cannot be opened for another reason than corruption, or a standalone server cannot rebuild it
     */
    public void open(StateOpener opener, boolean isFounder) throws IOException {
        isNew = isFounder;
        files.resume();
        log.deleteUnreadableMark();
        files.deleteIfSpaceIsShort();
        SnapshotFiles snapshots = SnapshotFiles.open(data.checkpoints());
        Optional<String> found = openAndCheck(opener, snapshots);
        if (found.isPresent()) {
            found(found.get());
            if (!tryRebuild(opener, rebuild(snapshots))) {
                checkAgain(snapshots);
            }
        }
        if (damage.isEmpty()) {
            DurableFiles.deleteTree(files.replacement());
            // An operator may have chosen the store of a server that has exited for its corrupt log.
            if (DurableFiles.exists(new OrderFile(data.root()).path()) && log.exists() && logCorruption.isEmpty()) {
                logCorruption = damageOfLog(snapshots);
            }
        } else if (config.ensemble().isStandalone()) {
            throw needsBackup();
        }
    }

    private Optional<String> openAndCheck(StateOpener opener, SnapshotFiles snapshots) throws IOException {
        try {
            opened = Optional.of(opener.open(data));
        } catch (IOException failed) {
            return Optional.of(
                    onDevice(StoreCheck.COMPLETE).explain(failed, directory()).orElseThrow(() -> failed));
        }
        if (isNew || files.storeNote().exists()) {
            return files.storeNote().read();
        }
        if (!canStartRaft(snapshots)) {
            return Optional.of("it is missing or out of date, and its newest checkpoint is missing or corrupt");
        }
        return opened.get().store().check(briefCheck(START_CHECK_NANOS));
    }

    private static StoreCheck briefCheck(long nanos) {
        long begin = System.nanoTime();
        return onDevice(new StoreCheck(StoreCheck.Depth.TABLES, () -> System.nanoTime() - begin < nanos));
    }

    private static StoreCheck onDevice(StoreCheck check) {
        return check.on(new DeviceReader()::damageIn);
    }

    /** Raft installs a checkpoint that is ahead of the store without verifying it, and cannot bridge a gap before its log. */
    private boolean canStartRaft(SnapshotFiles snapshots) throws IOException {
        Optional<Checkpoint> ahead = snapshots
                .received()
                .or(snapshots::newest)
                .filter(checkpoint -> checkpoint.position().index() > appliedIndex());
        long reached = ahead.map(checkpoint -> checkpoint.position().index()).orElse(appliedIndex());
        return opened.isPresent()
                && reached >= log.neededIndex(snapshots)
                && ahead.stream().allMatch(StoreRebuild::isSound);
    }

    private long appliedIndex() {
        return opened.map(state -> state.machine().position().index()).orElse(LogPosition.START.index());
    }

    /** Returns false if the files on this disk are not enough. */
    private boolean tryRebuild(StateOpener opener, StoreRebuild rebuild) throws IOException {
        if (!log.exists()) {
            return false;
        }
        long needed;
        try {
            needed = log.verify(rebuild.snapshots(), appliedIndex());
        } catch (DamagedLogException damaged) {
            logIsDamaged(damaged);
            return false;
        }
        Optional<Checkpoint> fetched = rebuild.fetched(needed).filter(StoreRebuild::isSound);
        Optional<Checkpoint> base = fetched.or(() -> rebuild.own(needed, StoreCheck.COMPLETE));
        if (base.isEmpty() && needed >= 0) {
            return false;
        }
        if (base.isEmpty() && !log.hasSegments()) {
            logIsDamaged(new DamagedLogException("the log is missing: " + log.directory() + " has no entry"));
            return false;
        }
        close();
        if (fetched.isPresent()) {
            rebuild.fromFetched(fetched.get());
        } else {
            rebuild.fromOwn(base.map(Checkpoint::position).orElse(LogPosition.START));
        }
        damage = Optional.empty();
        opened = Optional.of(opener.open(data));
        return true;
    }

    /** An operator may have put sound files back, and 0.3.0 also wrote the note for a corrupt log or checkpoint. */
    private void checkAgain(SnapshotFiles snapshots) throws IOException {
        if (appliedIndex() >= 0
                && canStartRaft(snapshots)
                && opened.orElseThrow()
                        .store()
                        .check(onDevice(StoreCheck.COMPLETE))
                        .isEmpty()) {
            LOG.info("the store has passed a complete check, and stays in use");
            files.storeNote().delete();
            damage = Optional.empty();
        }
    }

    @Override
    public boolean isKnownToBeNew() {
        return isNew;
    }

    /** The lines may be older than the ensemble's growth, so the voters in the record count too. */
    private boolean isAlone() throws IOException {
        if (config.ensemble().isStandalone()) {
            return true;
        }
        int self = config.ensemble().serverId();
        ServerRecord record =
                new RecordFile(data.root(), data.log(), config.ensemble().clusterName(), self).read();
        return Stream.concat(
                        voters.stream(), RaftMember.voters(record.membership().servers()).stream())
                .allMatch(voter -> voter == self);
    }

    @Override
    public Optional<LogPosition> soundPosition() {
        return opened.filter(state -> damage.isEmpty())
                .map(state -> state.machine().position())
                .map(position ->
                        position.index() < 0 ? LogPosition.START : new LogPosition(position.term(), position.index()));
    }

    @Override
    public boolean isCorrupt() {
        return damage.isPresent();
    }

    @Override
    public void verify() throws IOException {
        Optional<String> result = damage.or(() ->
                opened.flatMap(state -> state.read(store -> store.check(onDevice(StoreCheck.COMPLETE)))));
        if (result.isPresent()) {
            found(result.get());
        }
    }

    @Override
    public long clusterId() {
        return opened.map(state -> Membership.clusterIdOf(state.machine())).orElse(ClusterId.NONE);
    }

    @Override
    public Optional<String> logCorruption() {
        return logCorruption;
    }

    /** Returns the move that the task of this record needs. May read the whole log for that, and close the store. */
    public Admission.FileMove planSetAside(ServerRecord record, SnapshotFiles snapshots) throws IOException {
        ServerRecord.Task task = record.task();
        boolean hasStore = damage.isPresent() || Math.max(appliedIndex(), snapshots.newestIndex()) >= 0;
        if (damage.isPresent() || (task == ServerRecord.Task.SET_ASIDE_ALL && (hasStore || log.exists()))) {
            long lastEntry =
                    mayBeUnique(record, snapshots) ? Long.MAX_VALUE : Math.max(appliedIndex(), snapshots.newestIndex());
            close();
            return () -> setAsideAll(lastEntry, snapshots);
        }
        return DurableFiles.exists(log.directory()) ? files::setAsideLog : () -> {};
    }

    /** After an operator's decision or a rollback, a leader with as many entries may still lack those of this copy. */
    private boolean mayBeUnique(ServerRecord record, SnapshotFiles snapshots) throws IOException {
        return ClusterId.differ(record.clusterId(), clusterId())
                || record.task() == ServerRecord.Task.SET_ASIDE_LOG
                || record.rollback().isPresent()
                || config.storage().allowsWipedServer()
                || (log.exists() && damageOfLog(snapshots).isEmpty());
    }

    private Optional<String> damageOfLog(SnapshotFiles snapshots) throws IOException {
        try {
            log.verify(snapshots, appliedIndex());
            return Optional.empty();
        } catch (DamagedLogException corrupt) {
            LOG.info("{}", corrupt.getMessage());
            return Optional.of(String.valueOf(corrupt.getMessage()));
        }
    }

    private void setAsideAll(long lastEntry, SnapshotFiles snapshots) throws IOException {
        files.setAsideAll(lastEntry);
        snapshots.startEmpty();
        damage = Optional.empty();
        logCorruption = Optional.empty();
        LOG.warn(
                "this server fetches the state from the other servers, and keeps its previous files in {}"
                        + "; delete them when the ensemble serves all your data",
                files.folder());
    }

    /**
     * Returns the state with which the admitted server starts. A corrupt store is replaced by a snapshot of another server. If
     * none is available, a store that still opens stays in use, so that this server votes; without one, this waits.
     *
     * @param probes answer while this waits
     * @param isCancelled ends the wait with a {@link java.util.concurrent.CancellationException}
     */
    public PublishedState state(
            StateOpener opener, Membership membership, Membership.ProbePorts probes, BooleanSupplier isCancelled)
            throws IOException {
        ReplacementFetch fetch = fetch(membership.peers(), isCancelled);
        if (damage.isPresent()) {
            try (probes) {
                probes.open();
                membership.admission().showDamage(damage);
                replace(membership, fetch);
                membership.admission().showDamage(damage);
            }
        }
        Optional<String> lastEntry = files.lastEntryNote().read().filter(text -> text.matches("-?[0-9]{1,18}"));
        if (lastEntry.isPresent()) {
            if (fetch.others(membership.id(), membership.raft().members())
                    .haveCommitted(Long.parseLong(lastEntry.get()))) {
                files.markSuperseded();
            }
            files.lastEntryNote().delete();
            files.deleteIfSpaceIsShort();
        }
        isBehind = files.behindNote().exists();
        isRunning = true;
        if (opened.isEmpty()) {
            opened = Optional.of(opener.open(data));
        }
        return opened.get();
    }

    private void replace(Membership membership, ReplacementFetch fetch) throws IOException {
        SnapshotFiles snapshots = membership.snapshots();
        List<RaftMember> members = log.members().isEmpty() ? membership.raft().members() : log.members();
        if (isAlone() && members.stream().allMatch(member -> member.id() == membership.id())) {
            throw needsBackup();
        }
        long needed = log.exists()
                ? log.verify(snapshots, appliedIndex())
                : Math.max(appliedIndex(), snapshots.newestIndex());
        boolean isUsable = log.exists() && canStartRaft(snapshots);
        while (true) {
            ReplacementFetch.Outcome outcome = fetch.round(fetch.others(membership.id(), members), needed);
            if (outcome == ReplacementFetch.Outcome.FETCHED) {
                close();
                StoreRebuild rebuild = rebuild(snapshots);
                rebuild.fromFetched(rebuild.fetched(needed).orElseThrow());
                damage = Optional.empty();
                return;
            }
            if (outcome == ReplacementFetch.Outcome.NEEDS_ROOM_OF_STORE) {
                LOG.warn("deleting the corrupt store, because its replacement needs the space; enlarge the disk");
                close();
                files.deleteStore(snapshots);
                isUsable = false;
            } else if (isUsable) {
                return;
            }
            fetch.pause();
        }
    }

    StoreRebuild rebuild(SnapshotFiles snapshots) {
        return new StoreRebuild(files, log, snapshots);
    }

    ReplacementFetch fetch(PeerChannel peers, BooleanSupplier isCancelled) {
        return new ReplacementFetch(files, log, peers, isCancelled);
    }

    /** Whether the store was replaced, and may still be far behind the state that this server has served before. */
    public boolean isBehind() {
        return isBehind;
    }

    /** Whether the background check keeps failing, for another reason than corruption. */
    public boolean isUnchecked() {
        return isUnchecked;
    }

    void setUnchecked(boolean value) {
        isUnchecked = value;
    }

    void caughtUp() throws IOException {
        files.behindNote().delete();
        isBehind = false;
    }

    /** Closes the store if it is open. */
    public void close() {
        opened.ifPresent(state -> state.store().close());
        opened = Optional.empty();
    }

    /**
     * Reports that the log is corrupt, see {@link #logCorruption}.
     *
     * @throws IOException if no other server has its data
     */
    public void logIsDamaged(DamagedLogException damaged) throws IOException {
        if (isAlone()) {
            throw new IOException(
                    damaged.getMessage() + ". " + restoreAdvice()
                            + ". To lose fewer writes, follow docs/recover/servers.md#a-standalone-log-is-corrupt instead",
                    damaged);
        }
        LOG.error(
                "the store of this server is damaged: {}" + "; check the disk and the memory of this machine, and see"
                        + " docs/recover/servers.md#one-server-has-corrupt-files",
                damaged.getMessage());
        logCorruption = Optional.of(String.valueOf(damaged.getMessage()));
    }

    /** Returns the damage that is known. */
    Optional<String> damage() {
        return damage;
    }

    /** Notes damage on disk, and logs it once. */
    synchronized void found(String what) throws IOException {
        if (damage.isEmpty()) {
            LOG.error(
                    "the store of this server is damaged: {}"
                            + "; check the disk and the memory of this machine, and see"
                            + " docs/recover/servers.md#one-server-has-corrupt-files",
                    what);
            if (!files.storeNote().exists()) {
                files.storeNote().write(what);
            }
            damage = Optional.of(what);
        }
    }

    /** Returns the reason why a server stops whose damage no other voter can repair. */
    IOException needsBackup() throws IOException {
        return new IOException("the store is damaged, and no other server has its data: " + damage.orElseThrow() + ". "
                + restoreAdvice());
    }

    private String restoreAdvice() throws IOException {
        return "Copy " + backupToCopy() + ". Then move dataDir and dataLogDir away, start this server, and run '"
                + Launcher.shellCommand() + " snapshot restore' with that file";
    }

    /** A fault of the backups' directory must not hide the corruption. */
    private String backupToCopy() throws IOException {
        Path folder = config.backups().folder();
        int server = RecordFile.serverAt(data.root()).orElse(1);
        try {
            return NewestBackup.in(folder, server)
                    .map(newest -> "the newest backup, " + newest + ", to a safe place")
                    .orElse("a backup of your own to this machine; there is none in " + folder);
        } catch (IOException unreadable) {
            return "the newest backup to a safe place, once its directory can be read ("
                    + SystemErrors.explain(unreadable) + ")";
        }
    }

    /** Returns a handler that restarts the server if a corrupt store has caused a failure, and otherwise calls {@code fatal}. */
    public FatalHandler before(FatalHandler fatal) {
        return (reason, cause) -> {
            Optional<String> known = damage;
            // RocksDB does not name the cause of a failed compaction.
            Optional<String> found = StoreCheck.damageIn(cause)
                    .or(() -> isFromStore(cause) ? known.or(() -> unreadableFile(cause)) : Optional.empty());
            if (found.isEmpty()) {
                fatal.halt(reason, cause);
            } else if (isRunning || known.isEmpty()) {
                try {
                    found(found.get());
                    restart.requestRestart(RESTART_REASON);
                } catch (IOException failed) {
                    cause.addSuppressed(failed);
                    fatal.halt(reason, cause);
                }
            } else {
                LOG.debug("the store has failed while this start replaces it", cause);
            }
        };
    }

    private Optional<String> unreadableFile(Throwable failure) {
        try {
            return briefCheck(SEARCH_NANOS).explain(failure, directory());
        } catch (IOException | UncheckedIOException unknown) {
            failure.addSuppressed(unknown);
            return Optional.empty();
        }
    }

    private static boolean isFromStore(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(StoreException.class::isInstance);
    }
}
