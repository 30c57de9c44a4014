package io.paddock.server.migration;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.MembershipFactory;
import io.paddock.server.ensemble.peer.EarlyPeerChannel;
import io.paddock.server.ensemble.peer.PeerSettings;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows ZooKeeper's files until the operator has requested the switch and ZooKeeper has stopped. Then it fences ZooKeeper,
 * agrees with the other servers on a state, and leaves that in the data directory. A new process continues after any step.
 * Owned by one thread.
 */
public final class Takeover {
    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
    private static final String PROVING = "Comparing the copy with ZooKeeper.";

    private static final long FOLLOW_MS = 100;
    private static final long READY_MS = 20;
    private static final long STUCK_MS = 500;
    private static final long CONFIG_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FLUSH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Host process;
    private final TakeoverProgress progress;
    private final FatalHandler fatal;
    private final TakeoverFiles files;
    private final ZooKeeperFolders folders;
    private final Fence fence;
    private final CopyProof proof;
    private final FileFollower follower;
    private ServerConfig config;
    private long configNanos = System.nanoTime();
    private boolean hasReported;
    private boolean hasTried;
    private long flushedZxid = -1;
    private long flushedNanos = System.nanoTime() - FLUSH_NANOS;

    /** The parts that the server's process provides. */
    public interface Host {
        /** Reads the configuration again, which the operator or ZooKeeper may have changed. */
        ServerConfig currentConfig() throws IOException;

        /** Runs a switch of empty servers in this new folder, so that the real one finds its code loaded. */
        void trySwitch(Path folder) throws IOException;
    }

    public Takeover(ServerConfig config, Host process, TakeoverProgress progress, FatalHandler fatal) {
        this.config = config;
        this.process = process;
        this.progress = progress;
        this.fatal = fatal;
        this.files = new TakeoverFiles(DataDirectory.of(config));
        this.folders = ZooKeeperFolders.of(files.data());
        this.fence = new Fence(folders);
        this.proof = new CopyProof(files.refutation(), new LocalZooKeeper());
        this.follower = new FileFollower(
                folders,
                files.copy(),
                cause -> fatal.halt("cannot write the copy of ZooKeeper's data", cause),
                progress,
                proof::forgetCopy);
    }

    /** Returns when the server can start. That may take for ever. */
    public void run() throws IOException, InterruptedException {
        try {
            runLocked();
        } catch (DirectoriesChanged changed) {
            if (!config.storage().dataDir().equals(files.data().root()) || fence.isUp()) {
                throw new IOException(
                        "the configuration names other directories than at the start of this process: run '"
                                + Launcher.migrateCommand() + " prepare' again",
                        changed);
            }
            new Takeover(config, process, progress, fatal).run();
        }
    }

    private void runLocked() throws IOException, InterruptedException, DirectoriesChanged {
        List<DirectoryLock> locks = files.data().lock();
        try (follower) {
            files.data().refuseGoingBack();
            Optional<AcceptorState> decision = files.decision();
            SealedStates.install(
                    files, decision.isPresent() ? decision.get().seal().orElseThrow() : agree());
        } finally {
            locks.forEach(DirectoryLock::close);
        }
    }

    private StateId agree() throws IOException, InterruptedException, DirectoriesChanged {
        // Before the pause: this reads keys, and loads the code for the network.
        PeerSettings settings = peerSettings(config);
        try (EventLoops loops = EventLoops.start(1)) {
            Optional<AcceptorState> stored = files.stance();
            if (stored.isPresent() && !fence.isUp()) {
                throw new IOException(DataDirectory.ZOOKEEPER_FENCE
                        + " was deleted during the switch, so ZooKeeper may have newer data: run '"
                        + Launcher.migrateCommand() + " back', and begin again");
            }
            if (stored.isEmpty()) {
                ServerConfig first = config;
                follow();
                readConfig();
                // Certificates may have been renewed meanwhile, and the check has seen only the present ones.
                settings = config.equals(first) && config.peerTls().isNone() ? settings : peerSettings(config);
            }
            AcceptorState own = stored.isPresent() ? stored.get() : fence(settings);
            if (stored.isPresent() && !own.hasAdopted()) {
                follower.readToTheEnd();
            }
            try (EarlyPeerChannel peers = new EarlyPeerChannel(settings, loops, fatal)) {
                SealedStates states = new SealedStates(files, follower, peers);
                return new Negotiation(
                                files, own, states, peers, settings.others().keySet(), progress)
                        .run();
            }
        }
    }

    /** Reads the keys and credentials for connections to the other servers. */
    public static PeerSettings peerSettings(ServerConfig of) throws IOException {
        return MembershipFactory.peers(
                of,
                MembershipFactory.raft(
                        of, OptionalInt.empty(), DataDirectory.of(of).log(), new KeyFiles()));
    }

    /** Returns when the switch is requested and ZooKeeper has stopped. */
    private void follow() throws IOException, InterruptedException, DirectoriesChanged {
        while (true) {
            boolean isRequested = DurableFiles.exists(files.switchRequest()) || fence.isUp();
            Optional<String> runs = isRequested ? evidence() : Optional.of("");
            if (runs.isEmpty()) {
                return;
            }
            Optional<ZooKeeperCopy> copy = advance();
            if (copy.isPresent()) {
                getReady(copy.get(), isRequested);
                if (isProved(copy.get())) {
                    progress.report(
                            isRequested ? TakeoverProgress.Phase.READY : TakeoverProgress.Phase.CAUGHT_UP,
                            isRequested
                                    ? "Waiting for ZooKeeper to stop (" + runs.get() + ")."
                                    : "Caught up with ZooKeeper at "
                                            + ZooKeeperFolders.text(copy.get().lastZxid()) + ".");
                }
                TimeUnit.MILLISECONDS.sleep(isRequested ? READY_MS : FOLLOW_MS);
            }
        }
    }

    private Optional<String> evidence() throws IOException {
        return new RunningZooKeeper(config, folders).evidence();
    }

    private void readConfig() throws IOException, DirectoriesChanged {
        config = process.currentConfig();
        configNanos = System.nanoTime();
        if (!DataDirectory.of(config).equals(files.data())) {
            throw new DirectoriesChanged();
        }
    }

    /** After a failure, waits for other files or the next step. ZooKeeper's next snapshot makes earlier corruption irrelevant. */
    private Optional<ZooKeeperCopy> advance() throws IOException, InterruptedException, DirectoriesChanged {
        boolean isAsked = DurableFiles.exists(files.proofRequest());
        if (isAsked) {
            progress.report(TakeoverProgress.Phase.PROVING, PROVING);
            // The operator may have put back files that the copy has passed.
            if (proof.isRefuted()) {
                follower.close();
            }
            proof.restart();
            hasReported = false;
            Files.deleteIfExists(files.report());
            Files.deleteIfExists(files.proofRequest());
        }
        try {
            if (isAsked || System.nanoTime() - configNanos >= CONFIG_NANOS) {
                readConfig();
            }
        } catch (IOException invalid) {
            progress.report(TakeoverProgress.Phase.STUCK, SystemErrors.explain(invalid));
            TimeUnit.NANOSECONDS.sleep(CONFIG_NANOS);
            return Optional.empty();
        }
        try {
            return follower.advance();
        } catch (IOException failed) {
            List<Path> seen = folders.files();
            progress.report(TakeoverProgress.Phase.STUCK, SystemErrors.explain(failed));
            while (seen.equals(folders.files()) && !DurableFiles.exists(files.proofRequest())) {
                TimeUnit.MILLISECONDS.sleep(STUCK_MS);
            }
            return Optional.empty();
        }
    }

    private boolean isProved(ZooKeeperCopy copy) throws IOException {
        CopyProof.Verdict verdict = forRole(proof.step(copy, TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
        switch (verdict.outcome()) {
            case PENDING -> progress.report(TakeoverProgress.Phase.PROVING, PROVING);
            case REFUTED ->
                progress.report(TakeoverProgress.Phase.STUCK, verdict.lines().get(0));
            case ACCEPTED -> {
                if (!hasReported) {
                    Files.deleteIfExists(files.report());
                    report(verdict, copy);
                }
            }
        }
        hasReported = verdict.outcome() == CopyProof.Outcome.ACCEPTED;
        return hasReported;
    }

    /** The copy of an observer is never chosen, and with {@code syncEnabled=false} it has no log. */
    private CopyProof.Verdict forRole(CopyProof.Verdict verdict) {
        boolean isObserver = config.ensemble()
                .self()
                .filter(own -> own.role() != Role.PARTICIPANT)
                .isPresent();
        return isObserver && verdict.outcome() == CopyProof.Outcome.REFUTED
                ? new CopyProof.Verdict(
                        CopyProof.Outcome.ACCEPTED,
                        List.of("Not proved: the files of this observer are incomplete, so it gets the voters' tree."))
                : verdict;
    }

    private void report(CopyProof.Verdict verdict, ZooKeeperCopy copy) throws IOException {
        List<String> lines = Stream.concat(verdict.lines().stream(), copy.lostAcls().stream())
                .toList();
        lines.forEach(line -> LOG.info("taking over from ZooKeeper: {}", line));
        files.addToReport(lines);
    }

    /** Does the work in advance that would lengthen the pause. */
    private void getReady(ZooKeeperCopy copy, boolean isRequested) throws IOException {
        if (!hasTried) {
            hasTried = true;
            DataDirectory.delete(files.trial());
            process.trySwitch(files.trial());
            DataDirectory.delete(files.trial());
        }
        boolean isDue = flushedZxid < 0 || (isRequested && System.nanoTime() - flushedNanos >= FLUSH_NANOS);
        if (isDue && copy.appliedZxid() != flushedZxid) {
            copy.flush();
            flushedZxid = copy.appliedZxid();
            flushedNanos = System.nanoTime();
        }
    }

    /** If this fails, no other server has counted on the fence, so ZooKeeper may continue. */
    private AcceptorState fence(PeerSettings settings) throws IOException, InterruptedException {
        fence.raise();
        try {
            // A ZooKeeper that was starting fails at the fence in a moment.
            for (Optional<String> runs = evidence(); runs.isPresent(); runs = evidence()) {
                progress.report(TakeoverProgress.Phase.READY, "Waiting for ZooKeeper to stop (" + runs.get() + ").");
                TimeUnit.MILLISECONDS.sleep(READY_MS);
            }
            ZooKeeperCopy copy = follower.readToTheEnd();
            CopyProof.Verdict verdict = forRole(proof.afterStop(copy));
            if (verdict.outcome() == CopyProof.Outcome.REFUTED) {
                throw new IOException(verdict.lines().get(0));
            }
            report(verdict, copy);
            long zxid = copy.lastZxid();
            long epoch = Math.max(folders.currentEpoch(), zxid >>> Integer.SIZE);
            AcceptorState first = AcceptorState.first(settings.serverId(), settings.voters(), epoch, zxid);
            files.store(first);
            return first;
        } catch (IOException failed) {
            if (files.stance().isEmpty()) {
                Files.deleteIfExists(files.switchRequest());
                fence.lift();
            }
            throw new IOException(SystemErrors.explain(failed) + ". This machine has not switched", failed);
        }
    }

    private final class LocalZooKeeper implements CopyProof.Source {
        @Override
        public ZooKeeperAnswer ask() throws IOException {
            return ZooKeeperAnswer.ask(config.clientPort().listen());
        }

        @Override
        public Optional<Path> strayLog() {
            return ZooKeeperProcess.find(config)
                    .flatMap(running -> new ProcessReader(running.pid()).strayLog(folders.logs()));
        }
    }

    /** The locks and the copy belong to directories that the configuration no longer names. */
    private static final class DirectoriesChanged extends Exception {
        private static final long serialVersionUID = 1;
    }
}
