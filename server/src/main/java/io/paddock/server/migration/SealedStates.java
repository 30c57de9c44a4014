package io.paddock.server.migration;

import io.paddock.machine.StateBuilder;
import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.peer.EarlyPeerChannel;
import io.paddock.server.ensemble.protocol.FetchTransactions;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.zookeeper.LoggedTransaction;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.store.Position;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes and obtains the states among which the servers choose. Each is a checkpoint on disk. Owned by one thread. */
final class SealedStates {
    private static final Logger LOG = LoggerFactory.getLogger(SealedStates.class);

    private final TakeoverFiles files;
    private final FileFollower follower;
    private final EarlyPeerChannel peers;

    SealedStates(TakeoverFiles files, FileFollower follower, EarlyPeerChannel peers) {
        this.files = files;
        this.follower = follower;
        this.peers = peers;
    }

    /** Stores the state of this server's ZooKeeper. */
    StateId sealOwn(AcceptorState own) throws IOException {
        follower.readToTheEnd();
        try (ZooKeeperCopy copy = follower.take().orElseThrow()) {
            copy.applyHeld();
            StateId seal = new StateId(own.epoch(), own.zxid(), copy.timeMs(), complete(copy, own.zxid()));
            save(copy, seal);
            return seal;
        }
    }

    /** The same tree gets the same cluster ID on every server. */
    private static long complete(ZooKeeperCopy copy, long zxid) {
        StateBuilder state = copy.complete();
        copy.bootstrap(ClusterId.after(ClusterId.NONE, state.digest() ^ Long.reverse(zxid)));
        return state.digest();
    }

    private void save(ZooKeeperCopy copy, StateId seal) throws IOException {
        SnapshotFiles snapshots = SnapshotFiles.open(files.sealed(seal));
        Path target = snapshots.unfinished();
        copy.save(seal.firstZxid(), seal.timeMs(), target);
        snapshots.finish(target, ZooKeeperCopy.POSITION);
    }

    /**
     * Stores the state of another server by continuing this one's copy with that server's last transactions.
     *
     * @return the stored state, whose digest may differ; nothing if the transactions do not continue the copy
     */
    Optional<StateId> rebuild(AcceptorState source) throws IOException {
        StateId seal = source.seal().orElseThrow();
        if (has(seal)) {
            return source.seal();
        }
        Optional<ZooKeeperCopy> taken = follower.take();
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        try (ZooKeeperCopy copy = taken.get()) {
            long ownZxid = copy.appliedZxid();
            boolean isGapless = true;
            if (copy.lastZxid() == seal.zxid()) {
                copy.applyHeld();
            } else {
                Optional<List<LoggedTransaction>> tail = tailOf(source, copy.appliedZxid());
                if (tail.isEmpty()) {
                    return Optional.empty();
                }
                isGapless = ownZxid + tail.get().size() == seal.zxid();
                copy.continueWith(tail.get());
            }
            StateId result = new StateId(seal.epoch(), seal.zxid(), seal.timeMs(), complete(copy, seal.zxid()));
            if (!result.equals(seal)
                    && !(copy.appliedZxid() == seal.zxid() && (isGapless || hasLogged(source, ownZxid)))) {
                LOG.info("the data of this ZooKeeper does not lead to that of server {}", source.server());
                return Optional.empty();
            }
            save(copy, result);
            return Optional.of(result);
        }
    }

    /** Across an election, the copy may have transactions that the ensemble has dropped. */
    private boolean hasLogged(AcceptorState source, long zxid) {
        return tailOf(source, zxid - 1)
                .filter(tail -> !tail.isEmpty() && tail.get(0).zxid() == zxid)
                .isPresent();
    }

    private Optional<List<LoggedTransaction>> tailOf(AcceptorState source, long afterZxid) {
        try {
            return peers.call(source.server(), new FetchTransactions(afterZxid)).join();
        } catch (CompletionException failed) {
            LOG.info("server {} did not send its last transactions: {}", source.server(), failed.getMessage());
            return Optional.empty();
        }
    }

    /** Copies the whole state of another server. Returns false if that fails. */
    boolean fetch(AcceptorState source) throws IOException {
        StateId seal = source.seal().orElseThrow();
        SnapshotFiles snapshots = SnapshotFiles.open(files.sealed(seal));
        Path target = snapshots.unfinished();
        LOG.info("copying the state of server {}", source.server());
        try {
            if (peers.fetch(source.server(), target).join().isEmpty() || !isSealedBy(seal, target)) {
                return false;
            }
        } catch (CompletionException failed) {
            LOG.info("cannot copy the state of server {}: {}", source.server(), failed.getMessage());
            return false;
        }
        snapshots.finish(target, ZooKeeperCopy.POSITION);
        return true;
    }

    private boolean has(StateId seal) throws IOException {
        return SnapshotFiles.open(files.sealed(seal)).newest().isPresent();
    }

    private static boolean isSealedBy(StateId seal, Path checkpoint) {
        Position position = WriteBehindStore.readPosition(checkpoint);
        return position.digest() == seal.digest()
                && position.zxid() == seal.firstZxid()
                && position.timeMs() == seal.timeMs();
    }

    /** Gives the server the chosen state, if this machine has it. The folder of the log is created last. */
    static void install(TakeoverFiles files, StateId seal) throws IOException {
        DataDirectory data = files.data();
        if (DurableFiles.exists(data.log())) {
            return;
        }
        DataDirectory.delete(data.checkpoints());
        DataDirectory.delete(data.store(1));
        Optional<Checkpoint> sealed = SnapshotFiles.open(files.sealed(seal)).newest();
        if (sealed.isPresent()) {
            SnapshotFiles snapshots = SnapshotFiles.open(data.checkpoints());
            Path target = snapshots.unfinished();
            WriteBehindStore.restoreFrom(sealed.get().directory(), target);
            snapshots.finish(target, ZooKeeperCopy.POSITION);
            WriteBehindStore.restoreFrom(sealed.get().directory(), data.store(1));
        }
        PrivateFiles.claimFolder(data.log());
        DurableFiles.forceDirectory(data.logRoot());
    }
}
