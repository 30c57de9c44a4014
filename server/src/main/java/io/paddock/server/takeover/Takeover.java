package io.paddock.server.takeover;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.MovedAddresses;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.MembershipPlan;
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

/**
 * Follows ZooKeeper's files until the operator has requested the switch and ZooKeeper has stopped. Then it fences ZooKeeper,
 * agrees with the other servers on a state, and leaves that in the data directory. A new process continues after any step.
 * Owned by one thread.
 */
public final class Takeover {

    private static final long FOLLOW_MS = 100;
    private static final long READY_MS = 20;
    private static final long STUCK_MS = 500;
    private static final long FLUSH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ServerConfig config;
    private final Host process;
    private final TakeoverProgress progress;
    private final FatalHandler fatal;
    private final TakeoverFiles files;
    private final ZooKeeperFolders folders;
    private final Fence fence;
    private final RunningZooKeeper zooKeeper;
    private final FileFollower follower;
    private boolean hasTried;
    private long flushedZxid = -1;
    private long flushedNanos = System.nanoTime() - FLUSH_NANOS;

    /** The parts that the server's process provides. */
    public interface Host {
        /** Reads the configuration again, because ZooKeeper rewrites it when its members change. */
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
        this.zooKeeper = new RunningZooKeeper(config, folders);
        this.follower = new FileFollower(
                folders,
                files.copy(),
                cause -> fatal.halt("cannot write the copy of ZooKeeper's data", cause),
                progress);
    }

    /** Returns when the server can start. That may take for ever. */
    public void run() throws IOException, InterruptedException {
        List<DirectoryLock> locks = files.data().lock();
        try (follower) {
            files.data().refuseGoingBack();
            Optional<Stance> decision = files.decision();
            SealedStates.install(
                    files, decision.isPresent() ? decision.get().seal().orElseThrow() : agree());
        } finally {
            locks.forEach(DirectoryLock::close);
        }
    }

    private Seal agree() throws IOException, InterruptedException {
        // Before the pause: this reads keys, and loads the code for the network.
        PeerSettings settings = peerSettings(config);
        try (EventLoops loops = EventLoops.start(1)) {
            Optional<Stance> stored = files.stance();
            if (stored.isPresent() && !fence.isUp()) {
                throw new IOException(DataDirectory.ZOOKEEPER_FENCE
                        + " was deleted during the switch, so ZooKeeper may have newer data: run '"
                        + Launcher.migrateCommand() + " back', and begin again");
            }
            if (stored.isEmpty()) {
                follow();
                ServerConfig current = process.currentConfig();
                settings = current.ensemble().equals(config.ensemble()) ? settings : peerSettings(current);
            }
            Stance own = stored.isPresent() ? stored.get() : fence(settings);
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

    private PeerSettings peerSettings(ServerConfig of) throws IOException {
        return MembershipPlan.peers(
                of,
                MembershipPlan.raft(of, OptionalInt.empty(), files.data().log(), new KeyFiles(), MovedAddresses.NONE));
    }

    /** Returns when the switch is requested and ZooKeeper has stopped. */
    private void follow() throws IOException, InterruptedException {
        while (true) {
            boolean isRequested = DurableFiles.exists(files.switchRequest()) || fence.isUp();
            Optional<String> runs = isRequested ? zooKeeper.evidence() : Optional.of("");
            if (runs.isEmpty()) {
                return;
            }
            Optional<ZooKeeperCopy> copy = advance();
            if (copy.isPresent()) {
                getReady(copy.get(), isRequested);
                progress.report(
                        isRequested ? TakeoverProgress.Phase.READY : TakeoverProgress.Phase.CAUGHT_UP,
                        isRequested
                                ? "Waiting for ZooKeeper to stop (" + runs.get() + ")."
                                : "Caught up with ZooKeeper at "
                                        + ZooKeeperFolders.text(copy.get().lastZxid()) + ".");
                TimeUnit.MILLISECONDS.sleep(isRequested ? READY_MS : FOLLOW_MS);
            }
        }
    }

    /** After a failure, waits for other files. ZooKeeper's next snapshot makes damage before it irrelevant. */
    private Optional<ZooKeeperCopy> advance() throws IOException, InterruptedException {
        try {
            return follower.advance();
        } catch (IOException failed) {
            List<Path> seen = folders.files();
            progress.report(TakeoverProgress.Phase.STUCK, SystemErrors.explain(failed));
            while (seen.equals(folders.files())) {
                TimeUnit.MILLISECONDS.sleep(STUCK_MS);
            }
            return Optional.empty();
        }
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
    private Stance fence(PeerSettings settings) throws IOException, InterruptedException {
        fence.raise();
        try {
            // A ZooKeeper that was starting fails at the fence in a moment.
            for (Optional<String> runs = zooKeeper.evidence(); runs.isPresent(); runs = zooKeeper.evidence()) {
                progress.report(TakeoverProgress.Phase.READY, "Waiting for ZooKeeper to stop (" + runs.get() + ").");
                TimeUnit.MILLISECONDS.sleep(READY_MS);
            }
            long zxid = follower.readToTheEnd().lastZxid();
            long epoch = Math.max(folders.currentEpoch(), zxid >>> Integer.SIZE);
            Stance first = Stance.first(settings.serverId(), settings.voters(), epoch, zxid);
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
}
