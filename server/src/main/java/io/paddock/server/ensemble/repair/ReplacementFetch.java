package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.server.ensemble.peer.InterruptedTransferException;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.replica.VerifiedSnapshots;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a snapshot that can replace the store, verifies it, and leaves it for {@link StoreRebuild}. It needs no leader and
 * changes no other data, so Raft may run meanwhile. For one thread.
 */
final class ReplacementFetch {

    private static final Logger LOG = LoggerFactory.getLogger(ReplacementFetch.class);
    private static final long LOOK_MS = 100;
    private static final long PAUSE_MS_MIN = 1_000;
    private static final long PAUSE_MS_MAX = 8_000;
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The first attempts often fail because the others are starting, or creating a checkpoint. */
    private static final int QUIET_ROUNDS = 2;

    /** The log keeps growing during the transfer. */
    private static final long SPARE_BYTES = 32L << 20;

    /** The result of asking each server once. */
    enum Outcome {
        FETCHED,
        /** A snapshot fits only in the place of the corrupt store, and that cannot be the best copy. */
        NEEDS_ROOM_OF_STORE,
        FAILED
    }

    private final DamagedFiles files;
    private final StoredLog log;
    private final PeerChannel peers;
    private final BooleanSupplier isCancelled;
    private volatile boolean fitsWithoutStore;
    private int failedRounds;
    private int lastSender = -1;
    private long warnedNanos = System.nanoTime() - WARNING_NANOS;

    /** @param isCancelled makes all methods throw a {@link CancellationException} soon */
    ReplacementFetch(DamagedFiles files, StoredLog log, PeerChannel peers, BooleanSupplier isCancelled) {
        this.files = files;
        this.log = log;
        this.peers = peers;
        this.isCancelled = isCancelled;
    }

    /** Asks the other servers about their condition. */
    OtherServers others(int self, List<RaftMember> members) throws IOException {
        return await(OtherServers.ask(self, Quorum.ofMembers(members), peers));
    }

    /** Asks one server after the other for a snapshot that includes the needed entry. */
    Outcome round(OtherServers others, long needed) throws IOException {
        Map<Integer, String> obstacles = new TreeMap<>();
        peers.others().forEach(server -> obstacles.put(server, "it is down, unreachable or waiting itself"));
        fitsWithoutStore = false;
        DurableFiles.deleteTree(files.replacement());
        PrivateFiles.claimFolder(files.replacement());
        DurableFiles.forceDirectory(files.data().root());
        SnapshotFiles fetched = SnapshotFiles.open(files.replacement());
        List<Integer> sources = new ArrayList<>(others.sources());
        sources.sort(Comparator.comparing(server -> server != lastSender));
        for (int server : sources) {
            Path target = fetched.unfinished();
            try {
                fetched.finish(target, fetch(server, target, needed));
                failedRounds = 0;
                return Outcome.FETCHED;
            } catch (IOException | StoreException failed) {
                obstacles.put(server, SystemErrors.explain(failed));
                fetched.discard(target);
            }
        }
        warn(obstacles);
        return fitsWithoutStore && others.haveSoundStores() ? Outcome.NEEDS_ROOM_OF_STORE : Outcome.FAILED;
    }

    private LogPosition fetch(int server, Path target, long needed) throws IOException {
        LogPosition position =
                transfer(server, target, needed).orElseThrow(() -> new IOException("it has no snapshot"));
        Optional<String> damage = VerifiedSnapshots.damageInFetched(
                new Checkpoint(target, position), completeCheck().pace(), line -> {});
        if (damage.isPresent()) {
            throw new IOException("its snapshot is corrupt too: " + damage.get());
        }
        if (!DurableFiles.exists(target.resolve(SnapshotFiles.MEMBERS)) && !log.continues(position)) {
            throw new IOException("its snapshot lacks the membership, because that server has not started Raft yet");
        }
        return position;
    }

    /** Stays with a sender while that brings more, because another one has other tables. */
    private Optional<LogPosition> transfer(int server, Path target, long needed) throws IOException {
        while (true) {
            try {
                return await(peers.fetch(server, target, (offered, bytes) -> review(offered, bytes, needed)));
            } catch (InterruptedTransferException interrupted) {
                LOG.info("lost the connection to server {}; {}", server, interrupted.getMessage());
                lastSender = server;
                DurableFiles.deleteTree(target);
            }
        }
    }

    private void review(LogPosition offered, long bytes, long needed) throws IOException {
        if (!offered.includes(needed)) {
            throw new IOException("its snapshot ends at entry " + offered.index() + ", before entry " + needed);
        }
        if (!files.makeRoom(bytes + SPARE_BYTES)) {
            if (files.makeRoom(bytes + SPARE_BYTES - files.storeBytes())) {
                fitsWithoutStore = true;
            }
            throw new IOException("its snapshot needs " + (bytes + SPARE_BYTES) + " free bytes in "
                    + files.data().root());
        }
    }

    private void warn(Map<Integer, String> obstacles) {
        failedRounds++;
        if (failedRounds > QUIET_ROUNDS && System.nanoTime() - warnedNanos >= WARNING_NANOS) {
            warnedNanos = System.nanoTime();
            LOG.error(
                    "no server can replace the corrupt store of this one yet: {}. If the stores of all servers are corrupt,"
                            + " restore a backup; see docs/recover/servers.md#all-stores-are-corrupt"
                            + ". Otherwise start those servers, or free disk space",
                    obstacles.entrySet().stream()
                            .map(obstacle -> "server " + obstacle.getKey() + ": " + obstacle.getValue())
                            .collect(Collectors.joining("; ")));
        }
    }

    /** Returns a check that throws when it is cancelled, so that it cannot pass for a complete one. */
    StoreCheck completeCheck() {
        return new StoreCheck(StoreCheck.Depth.RECORDS, () -> {
            throwIfCancelled();
            return true;
        });
    }

    /** Waits before the next round, longer after each failed one. */
    void pause() throws IOException {
        long pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * Math.max(1, failedRounds));
        await(new CompletableFuture<Boolean>().completeOnTimeout(true, pauseMs, TimeUnit.MILLISECONDS));
    }

    /** Polls for the cancellation, because an interrupt would close the files that this thread has open. */
    private <T> T await(CompletionStage<T> result) throws IOException {
        while (true) {
            throwIfCancelled();
            try {
                return result.toCompletableFuture().get(LOOK_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                LOG.trace("waiting for another server", notYet);
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof IOException known ? known : new IOException(failed.getCause());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void throwIfCancelled() {
        if (isCancelled.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the repair of the store was cancelled");
        }
    }
}
