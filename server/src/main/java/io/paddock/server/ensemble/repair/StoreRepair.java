package io.paddock.server.ensemble.repair;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.PeerRequestHandler;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.RestartHandler;
import io.paddock.server.request.state.PublishedState;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Scans the store of a running server in a thread of its own. When the store is damaged, the server gives up the
 * leadership, and restarts without its data as soon as the others can repair it.
 */
public final class StoreRepair implements AutoCloseable {

    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Clients wait during a transfer, so one that fails is not repeated at once. */
    private static final int ROUNDS_BETWEEN_TRANSFERS = 5;

    private final StoreCondition condition;
    private final Membership membership;
    private final RaftNode raft;
    private final PeerRequestHandler requests;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final StoreScan scan;

    /** Creates a repair that does nothing before {@link #start}. */
    public StoreRepair(
            StoreCondition condition,
            Membership membership,
            RaftNode raft,
            PublishedState published,
            PeerRequestHandler requests) {
        this.condition = condition;
        this.membership = membership;
        this.raft = raft;
        this.requests = requests;
        this.scan = new StoreScan(
                published, membership.snapshots(), () -> raft.members().size() > 1, stop);
    }

    /** Starts the scan, after Raft has started. */
    public void start(FatalHandler fatal, RestartHandler restart) {
        new NamedThreads("store-check", fatal)
                .newThread(() -> run(fatal, restart))
                .start();
    }

    private void run(FatalHandler fatal, RestartHandler restart) {
        Optional<String> damage = condition.damage().or(scan::awaitDamage);
        if (damage.isEmpty() || stop.getCount() == 0) {
            return;
        }
        try {
            raft.dropPriority();
            condition.found(damage.get());
            requests.reportDamage(damage.get());
            if (RaftMember.voters(raft.members()).equals(Set.of(membership.id()))) {
                throw condition.needsBackup();
            }
            if (awaitHelpers()) {
                membership.identity().noteLoss(StoreCondition.LOSS);
                restart.requestRestart(StoreCondition.LOSS);
            }
        } catch (IOException failed) {
            fatal.halt("the store is damaged", failed);
        }
    }

    /** Asks twice in a row, so that two servers that find damage at the same moment see each other. */
    private boolean awaitHelpers() {
        boolean couldRepair = false;
        for (int round = 0; scan.rest(round == 0 ? 0 : ROUND_NANOS); round++) {
            Helpers helpers = new Helpers(
                    membership.id(),
                    RaftMember.voters(raft.members()),
                    membership.peers().reports().join());
            if (couldRepair && helpers.canRepair()) {
                return stop.getCount() > 0;
            }
            couldRepair = helpers.canRepair();
            if (round % ROUNDS_BETWEEN_TRANSFERS == 0
                    && raft.isLeaderReady()
                    && helpers.sound().isPresent()) {
                // The transfer logs its outcome.
                CompletionStage<Boolean> unused =
                        raft.transferLeadership(helpers.sound().get());
            }
        }
        return false;
    }

    /** Ends the scan soon, without waiting for it. */
    @Override
    public void close() {
        stop.countDown();
    }
}
