package io.paddock.server.ensemble.repair;

import io.paddock.raft.DamagedLogException;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.peer.IdentityMarker;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.reconfig.RaftMembers;
import io.paddock.server.ensemble.replica.StateOpener;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.backup.NewestBackup;
import io.paddock.store.StoreCheck;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the store of this server is damaged, and what follows from that at the start. The thread that starts the server
 * calls {@link #open}, {@link #givesUpData} and {@link #state} in this order. The other methods are thread-safe.
 */
public final class StoreCondition implements Membership.OwnData {

    static final String LOSS = "its store is damaged";

    private static final Logger LOG = LoggerFactory.getLogger(StoreCondition.class);

    /** The tables of a usual store are checked before it serves. The scan finds damage in the rest. */
    private static final long START_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Also keeps a server that fails at each start from restarting all the time. */
    private static final long HELPERS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long ROUND_MS = 500;

    private final ServerConfig config;
    private final DataDirectory data;
    private final DamagedFiles files;
    private final RestartHandler restart;
    private final Set<Integer> voters;
    private Optional<PublishedState> opened = Optional.empty();
    private boolean isGivenUp;
    private boolean isNew;
    private volatile Optional<String> damage = Optional.empty();
    private volatile boolean isRunning;

    /** Creates the condition without reading the disk. */
    public StoreCondition(ServerConfig config, DataDirectory data, RestartHandler restart) {
        this.restart = restart;
        this.config = config;
        this.data = data;
        this.files = new DamagedFiles(data);
        this.voters = RaftMember.voters(
                config.ensemble().members().stream().map(RaftMembers::raft).toList());
    }

    /**
     * Opens the store and checks it briefly, unless a takeover from ZooKeeper has just written it.
     *
     * @throws IOException if it cannot be opened for another reason than damage, or is damaged and no other server has it
     */
    public void open(StateOpener opener, boolean isFounder) throws IOException {
        isNew = isFounder;
        Optional<String> found = files.noted();
        try {
            opened = Optional.of(opener.open(data));
        } catch (IOException failed) {
            found = Optional.of(StoreCheck.damageIn(failed).orElseThrow(() -> failed));
        }
        if (found.isEmpty() && !isNew) {
            long begin = System.nanoTime();
            found = opened.orElseThrow()
                    .store()
                    .check(new StoreCheck(
                            StoreCheck.Depth.TABLES, () -> System.nanoTime() - begin < START_CHECK_NANOS));
        }
        if (found.isPresent()) {
            found(found.get());
            if (isAlone()) {
                throw needsBackup();
            }
        }
    }

    @Override
    public boolean isKnownToBeNew() {
        return isNew;
    }

    private boolean isAlone() {
        return voters.stream().allMatch(voter -> voter == config.ensemble().serverId())
                || config.ensemble().isStandalone();
    }

    /** A damaged store that still opens stays in use if the others need this server's vote. */
    @Override
    public boolean givesUpData(IdentityMarker identity, PeerChannel peers) throws IOException, InterruptedException {
        isGivenUp = damage.isPresent()
                && (opened.isEmpty() || identity.loss().isPresent() || awaitHelpers(identity.server(), peers));
        if (isGivenUp) {
            identity.noteLoss(LOSS);
        }
        return isGivenUp;
    }

    private boolean awaitHelpers(int self, PeerChannel peers) throws InterruptedException {
        long begin = System.nanoTime();
        while (!new Helpers(self, voters, peers.reports().join()).canRepair()) {
            if (System.nanoTime() - begin > HELPERS_NANOS) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(ROUND_MS);
        }
        return true;
    }

    @Override
    public Optional<LogPosition> soundPosition() {
        return opened.filter(state -> damage.isEmpty())
                .map(state -> state.machine().position())
                .map(position ->
                        position.index() < 0 ? LogPosition.START : new LogPosition(position.term(), position.index()));
    }

    @Override
    public boolean isLogDamaged() {
        return Files.exists(files.logNote());
    }

    /**
     * Sets aside log, checkpoints and store, so that {@link #state} is empty. Term and vote go with the log: record the loss
     * first, and call this only when a leader has all data. It may be repeated, also after a crash.
     */
    public void setAsideAll(SnapshotFiles snapshots) throws IOException {
        close();
        files.note("the log of this store is lost");
        files.setAside();
        snapshots.startEmpty();
        damage = Optional.empty();
        isGivenUp = false;
        LOG.warn(
                "this server fetches the state from the other servers, and keeps its previous files in {}",
                files.folder());
    }

    /** Returns the state with which the admitted server starts. */
    public PublishedState state(StateOpener opener, Membership membership) throws IOException {
        isRunning = true;
        if (isGivenUp) {
            setAsideAll(membership.snapshots());
        }
        if (opened.isEmpty()) {
            opened = Optional.of(opener.open(data));
        }
        return opened.get();
    }

    /** Closes the store if it is open. */
    public void close() {
        opened.ifPresent(state -> state.store().close());
        opened = Optional.empty();
    }

    /**
     * Notes for the next start that the log is corrupt, see {@link #isLogDamaged}.
     *
     * @throws IOException if no other server has its data
     */
    public void logIsDamaged(DamagedLogException damaged) throws IOException {
        if (isAlone()) {
            throw new IOException(damaged.getMessage() + ". " + restoreAdvice(), damaged);
        }
        LOG.error("the store of this server is damaged: {}", damaged.getMessage());
        DurableFiles.replace(files.logNote(), (damaged.getMessage() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the damage that is known. */
    Optional<String> damage() {
        return damage;
    }

    /** Notes damage on disk, and logs it once. */
    synchronized void found(String what) throws IOException {
        if (damage.isEmpty()) {
            LOG.error("the store of this server is damaged: {}", what);
            files.note(what);
            damage = Optional.of(what);
        }
    }

    /** Returns the reason why a server stops whose damage no other voter can repair. */
    IOException needsBackup() throws IOException {
        return new IOException("the store is damaged, and no other server has its data: " + damage.orElseThrow() + ". "
                + restoreAdvice() + ". If you have put sound files back instead, delete " + files.note());
    }

    private String restoreAdvice() throws IOException {
        Path folder = config.backups().folder();
        String backup = NewestBackup.in(
                        folder, IdentityMarker.serverAt(data.root()).orElse(1))
                .map(newest -> "the newest backup, " + newest + ", to a safe place")
                .orElse("a backup of your own to this machine; there is none in " + folder);
        return "Copy " + backup + ". Then move dataDir and dataLogDir away, start this server, and run '"
                + Launcher.shellCommand() + " snapshot restore' with that file";
    }

    /** Returns a handler that starts the repair if damage is the cause of a failure, and otherwise calls {@code fatal}. */
    public FatalHandler before(FatalHandler fatal) {
        return (reason, cause) -> {
            Optional<String> found = StoreCheck.damageIn(cause);
            try {
                if (found.isPresent()) {
                    found(found.get());
                    if (isAlone()) {
                        fatal.halt(reason, needsBackup());
                        return;
                    }
                    if (isRunning) {
                        restart.requestRestart(LOSS);
                        return;
                    }
                }
            } catch (IOException failed) {
                cause.addSuppressed(failed);
            }
            fatal.halt(reason, cause);
        };
    }
}
