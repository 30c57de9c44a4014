package io.paddock.server.admin.monitor;

import io.paddock.compact.Texts;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.ProductVersion;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * The state of a running server, for operators. Unless documented otherwise, no method waits for another server or the disk. Two calls may see
 * different moments.
 */
public interface ServerStatus {
    /** Whether clients are served. If not, most commands return ZooKeeper's error message. */
    boolean isServing();

    /** The role of this server. */
    ServerMode mode();

    /** See {@link ProductVersion}. */
    String version();

    /** The settings it was started with. */
    ServerConfig config();

    /** The last zxid applied here. */
    long lastZxid();

    /** Requests taken and not answered yet. */
    long outstandingRequests();

    /** How long it has been serving, in milliseconds. */
    long uptimeMs();

    /** The tree's size. */
    TreeFigures tree();

    /** All connections, also those without a session. */
    List<ConnectionStatus> connections();

    /** How many sessions the ensemble has. */
    int sessionCount();

    /** All sessions of the ensemble; a copy, which clients wait for. */
    List<SessionStatus> sessions();

    /** The paths of each session's ephemeral znodes, by session id. */
    SortedMap<Long, Texts> ephemerals();

    /**
     * The paths that each connection watches for data or persistently, as the {@code wch?} commands show them, by
     * session id.
     */
    List<WatcherStatus> watchers();

    /** How many those are, without listing them. */
    WatchFigures watchFigures();

    /** All watches, those for children included. */
    long watchCount();

    /** The directories and what they hold. May touch the disk. */
    StorageFigures storage();

    /** The members of the ensemble as applied here, or at first as configured; empty for a standalone server. */
    List<EnsembleMember> members();

    /** The version of the membership. */
    long membersVersion();

    /** The leader's view of the others. */
    LeaderFigures leader();

    /** The last log index of each observer that answers this leader, by id. Empty on other servers. */
    Map<Integer, Long> observerIndexes();

    /** The sums of the quotas, by metric and namespace. May touch the disk. */
    Map<String, Map<String, Long>> quotas();

    /** The digest of the state. */
    DigestStatus digest();

    /** The state of Raft. */
    RaftStatus raft();

    /** Open file descriptors and their bound. */
    FileDescriptors fileDescriptors();

    /** The chance of a new connection to be refused by the throttle, from 0 to 1. */
    double connectionDropProbability();

    /** Paddock's own gauges in {@code mntr}, by key without {@code zk_}. */
    SortedMap<String, Number> paddockMetrics();

    /** Sets the figures of every connection to nothing. */
    void resetConnectionStatistics();

    /**
     * The size of the tree.
     *
     * @param nodeCount all znodes
     * @param ephemeralCount those that belong to sessions
     * @param approximateDataBytes bytes of all paths and data
     */
    record TreeFigures(long nodeCount, long ephemeralCount, long approximateDataBytes) {}

    /**
     * Where data lies.
     *
     * @param dataDir the store's directory, absolute
     * @param dataBytes what it holds
     * @param logDir the Raft log's directory, absolute
     * @param logBytes what it holds
     */
    record StorageFigures(String dataDir, long dataBytes, String logDir, long logBytes) {}

    /**
     * One session of the ensemble.
     *
     * @param id its id
     * @param timeoutMs its time-out
     * @param expiresAtMs when it expires if nothing is heard of it, in wall-clock milliseconds; negative where that is
     *     not known, which is everywhere but at the leader
     */
    record SessionStatus(long id, int timeoutMs, long expiresAtMs) {}

    /**
     * The watches of one connection.
     *
     * @param sessionId the session of the connection
     * @param own the paths that no other connection watches
     * @param shared the paths that others may watch, too
     */
    record WatcherStatus(long sessionId, List<Texts> own, List<String> shared) {
        /** Copies the lists. */
        public WatcherStatus {
            own = List.copyOf(own);
            shared = List.copyOf(shared);
        }

        /** Passes each path to {@code taker}. */
        void forEach(Consumer<String> taker) {
            own.forEach(texts -> texts.forEach(taker));
            shared.forEach(taker);
        }
    }

    /**
     * The size of {@link #watchers}.
     *
     * @param watchers connections that watch
     * @param paths what any of them watches
     * @param watches pairs of the two
     */
    record WatchFigures(int watchers, int paths, int watches) {}

    /**
     * The leader's view of the others; all 0 on other servers.
     *
     * @param uptimeMs how long it has led
     * @param syncedFollowers voting servers that keep up
     * @param syncedObservers observers that keep up
     * @param pendingSyncs sync requests not answered yet
     */
    record LeaderFigures(long uptimeMs, int syncedFollowers, int syncedObservers, int pendingSyncs) {}

    /**
     * Open file descriptors.
     *
     * @param open how many are open
     * @param max how many may be
     */
    record FileDescriptors(long open, long max) {}

    /**
     * The digest of the applied state, for comparing replicas at the same index.
     *
     * @param appliedIndex the last log index applied
     * @param appliedTerm its term
     * @param lastZxid the last zxid
     * @param digest the digest at that index
     * @param history the digests at earlier indexes, by index
     */
    record DigestStatus(
            long appliedIndex, long appliedTerm, long lastZxid, long digest, SortedMap<Long, Long> history) {}

    /**
     * The state of Raft on this server.
     *
     * @param role in Raft's words
     * @param leaderId the leader's server id; negative if unknown
     * @param term the current term
     * @param commitIndex the last index known to be committed
     * @param appliedIndex the last index applied
     * @param snapshotIndex the index of the newest snapshot; negative if there is none
     * @param logStartIndex the first index still in the log
     * @param logEndIndex the last index in the log
     * @param peers the other servers in their own words, by id
     */
    record RaftStatus(
            String role,
            int leaderId,
            long term,
            long commitIndex,
            long appliedIndex,
            long snapshotIndex,
            long logStartIndex,
            long logEndIndex,
            SortedMap<Integer, String> peers) {}
}
