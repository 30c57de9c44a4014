package io.paddock.server.ensemble.repair;

import io.paddock.raft.RaftNode;
import io.paddock.raft.ratis.LogScan;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.PeerRequestHandler;
import io.paddock.server.ensemble.admission.Admission;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands a corrupt log of a running server to the admission, which treats it as a loss of data. Until the others can
 * replace it, the server goes on: it still has its promises in memory and in its store. For the thread of the scan.
 */
final class LogRepair {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

    /** Servers that find corruption at the same moment see each other's reports in the second round. */
    private static final int ROUNDS = 2;

    private final LogScan scan;
    private final int self;
    private final Admission admission;
    private final RaftNode raft;
    private final PeerRequestHandler requests;
    private final ReplacementFetch fetch;
    private Optional<String> damage = Optional.empty();
    private int sparedRounds;
    private long failedReadsSeen;

    LogRepair(
            StoredLog log, Membership membership, RaftNode raft, PeerRequestHandler requests, ReplacementFetch fetch) {
        this.scan = new LogScan(log, membership.snapshots(), () -> raft.status().firstIndex());
        this.self = membership.id();
        this.admission = membership.admission();
        this.raft = raft;
        this.requests = requests;
        this.fetch = fetch;
    }

    /** Reads the whole log. Known corruption ends when its file is purged or replaced. Returns false if it could not. */
    boolean check(BooleanSupplier stepDone) {
        boolean isNeeded = isUrgent();
        failedReadsSeen = raft.failedReads();
        try {
            Optional<String> found = scan.run(stepDone);
            if (found.isPresent() && damage.isEmpty()) {
                LOG.error(
                        "the store of this server is damaged: {}"
                                + "; check the disk and the memory of this machine, and see"
                                + " docs/recover/servers.md#one-server-has-corrupt-files",
                        found.get());
            }
            damage = found;
            requests.reportDamage(found);
            if (found.isPresent() && isNeeded) {
                // The follower then gets a snapshot. Otherwise it would wait for this repair, and the repair for it.
                raft.releaseUpTo(raft.appliedIndex());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (IOException failed) {
            LOG.warn("could not check the store for damage: {}; correct that cause", failed.getMessage());
            return false;
        }
        return true;
    }

    /** Returns whether entries for a follower were unreadable since the last check. */
    boolean isUrgent() {
        return raft.failedReads() != failedReadsSeen;
    }

    /** Restarts the server if that is due. Call it about once a second. */
    void proceed() throws IOException {
        boolean isSpared =
                damage.isPresent() && fetch.others(self, raft.members()).canReplaceLog();
        sparedRounds = isSpared ? sparedRounds + 1 : 0;
        if (sparedRounds == ROUNDS) {
            raft.dropPriority();
            raft.resign().toCompletableFuture().join();
            admission.logIsCorrupt(damage.orElseThrow());
        }
    }
}
