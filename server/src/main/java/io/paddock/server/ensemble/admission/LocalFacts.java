package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftView;
import java.util.Optional;

/**
 * The things that a server knows without asking.
 *
 * @param settings its configuration
 * @param disk its files, before Raft started
 * @param storeClusterId the cluster ID in its replicated state now
 * @param raft empty until Raft runs
 * @param order an operator's decision that is not carried out yet
 * @param nowMs the time, in ms since 1970. It must not jump while the server runs
 * @param random for a new cluster ID
 * @param hasMoved see {@link PeerNetwork#hasMoved}
 */
public record LocalFacts(
        AdmissionSettings settings,
        Disk disk,
        long storeClusterId,
        Optional<RaftView> raft,
        Optional<RecoveryOrder> order,
        long nowMs,
        long random,
        boolean hasMoved) {
    /** Creates the facts of a server that has not moved. */
    public LocalFacts(
            AdmissionSettings settings,
            Disk disk,
            long storeClusterId,
            Optional<RaftView> raft,
            Optional<RecoveryOrder> order,
            long nowMs,
            long random) {
        this(settings, disk, storeClusterId, raft, order, nowMs, random, false);
    }

    int self() {
        return settings.self();
    }

    /** Returns what the log directory has now. */
    LogContent log() {
        return raft.map(view -> view.membership().isEmpty() ? LogContent.VOTE : LogContent.ENTRIES)
                .orElse(disk.log());
    }

    boolean isCurrent() {
        return raft.filter(RaftView::isCurrent).isPresent();
    }

    /**
     * The files of a server.
     *
     * @param log the content of its log directory
     * @param term the term that is stored there, or 0
     * @param store the last entry in its store; the start of the log if the store is empty or corrupt
     * @param clusterId the cluster ID in its store
     */
    public record Disk(LogContent log, long term, LogPosition store, long clusterId) {
        /** The files of a new server. */
        public static final Disk EMPTY = new Disk(LogContent.NONE, 0, LogPosition.START, ClusterId.NONE);
    }
}
