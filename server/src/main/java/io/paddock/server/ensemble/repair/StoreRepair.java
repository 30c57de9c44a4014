package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.PeerRequestHandler;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans the store of a running server in a thread of its own. When the store is corrupt, the server transfers the leadership
 * and keeps voting. It restarts when a replacement is on its disk and the others can spare it.
 */
public final class StoreRepair implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StoreRepair.class);
    private static final long CLOSE_MS = 5_000;

    /** Clients wait during a transfer, so one that fails is not repeated at once. */
    private static final int ROUNDS_BETWEEN_TRANSFERS = 5;

    /** The head start of each corrupt server with a lower id. It is limited, because that one may have no replacement. */
    private static final int ROUNDS_OF_A_TURN = 5;

    private final StoreCondition condition;
    private final int self;
    private final RaftNode raft;
    private final PeerRequestHandler requests;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final StoreRebuild rebuild;
    private final ReplacementFetch fetch;
    private final StoreScan scan;
    private Optional<Thread> thread = Optional.empty();

    /** Creates a repair that does nothing before {@link #start}. */
    public StoreRepair(
            StoreCondition condition,
            Membership membership,
            RaftNode raft,
            PublishedState published,
            PeerRequestHandler requests) {
        this.condition = condition;
        this.self = membership.id();
        this.raft = raft;
        this.requests = requests;
        this.rebuild = condition.rebuild(membership.snapshots());
        this.fetch = condition.fetch(membership.peers(), () -> stop.getCount() == 0);
        this.scan = new StoreScan(
                published,
                membership.snapshots(),
                rebuild.log(),
                new LogRepair(rebuild.log(), membership, raft, requests, fetch),
                this::tidyUp,
                stop,
                condition);
    }

    private void tidyUp() {
        try {
            if (condition.isBehind() && requests.status().isReady()) {
                condition.caughtUp();
            }
            rebuild.files().deleteIfSpaceIsShort();
        } catch (IOException failed) {
            LOG.debug("cannot remove the files of the last repair; trying again in a second", failed);
        }
    }

    /** Starts the scan, after Raft has started. */
    public void start(FatalHandler fatal, RestartHandler restart) {
        thread = Optional.of(new NamedThreads("store-check", fatal).newThread(() -> run(fatal, restart)));
        thread.get().start();
    }

    private void run(FatalHandler fatal, RestartHandler restart) {
        try {
            Optional<String> damage = condition.damage().isPresent() ? condition.damage() : scan.awaitDamage();
            if (damage.isEmpty() || stop.getCount() == 0) {
                return;
            }
            raft.dropPriority();
            condition.found(damage.get());
            requests.reportDamage(damage);
            awaitRestart();
            restart.requestRestart(StoreCondition.RESTART_REASON);
        } catch (CancellationException stopped) {
            LOG.debug("the next start continues the repair", stopped);
        } catch (IOException failed) {
            fatal.halt("the store is damaged", failed);
        }
    }

    private void awaitRestart() throws IOException {
        transferLeadership(fetch.others(self, raft.members()));
        long base = ownBase();
        boolean hasSource = false;
        int sparedRounds = 0;
        boolean hasLoggedWait = false;
        for (int round = 1; ; round++) {
            OtherServers others = fetch.others(self, raft.members());
            if (round % ROUNDS_BETWEEN_TRANSFERS == 0) {
                transferLeadership(others);
            }
            long needed = rebuild.log().neededIndex(rebuild.snapshots());
            // A fetched snapshot still counts after a purge of the log: this loop might never win that race.
            if (base < needed && !hasSource) {
                hasSource = tryFetch(others, needed);
                sparedRounds = 0;
            } else if (others.canSpareThisServer()) {
                // At least twice in a row, so that two servers that find corruption at the same moment see each other.
                if (sparedRounds++ > ROUNDS_OF_A_TURN * others.damagedBefore()) {
                    return;
                }
            } else {
                sparedRounds = 0;
                if (!hasLoggedWait) {
                    hasLoggedWait = true;
                    LOG.info("this server replaces its store when the others have a quorum without it");
                }
            }
            fetch.pause();
        }
    }

    /** Returns the last entry of the newest sound checkpoint, or -1 for the empty state. */
    private long ownBase() {
        try {
            return rebuild.own(0, fetch.completeCheck())
                    .map(Checkpoint::position)
                    .orElse(LogPosition.START)
                    .index();
        } catch (StoreException failed) {
            LOG.info("cannot verify a checkpoint, which a newer one may have replaced: {}", failed.getMessage());
            return LogPosition.START.index();
        }
    }

    /** Returns whether the next start has a snapshot, or can get one. */
    private boolean tryFetch(OtherServers others, long needed) throws IOException {
        if (raft.members().stream().allMatch(member -> member.id() == self)) {
            throw condition.needsBackup();
        }
        return fetch.round(others, needed) != ReplacementFetch.Outcome.FAILED;
    }

    private void transferLeadership(OtherServers others) {
        if (raft.isLeaderReady() && others.successor().isPresent()) {
            // The transfer logs its outcome.
            var _ = raft.transferLeadership(others.successor().get());
        }
    }

    /** Ends the thread, and waits for some seconds at most, so that it changes no files of the next start. */
    @Override
    public void close() {
        stop.countDown();
        try {
            if (thread.isPresent()) {
                thread.get().join(CLOSE_MS);
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
