package io.paddock.server.admin.monitor;

import io.paddock.server.admin.monitor.ServerStatus.DigestStatus;
import io.paddock.server.admin.monitor.ServerStatus.RaftStatus;
import io.paddock.server.admin.monitor.ServerStatus.SessionStatus;
import io.paddock.server.admin.monitor.ServerStatus.StorageFigures;
import io.paddock.server.admin.monitor.ServerStatus.WatchFigures;
import io.paddock.server.admin.monitor.ServerStatus.WatcherStatus;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.ConnectionStatistics;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Sizes;
import io.paddock.server.metrics.Summary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers the HTTP commands of {@link AdminCommand}, with the fields of ZooKeeper 3.9.5. */
final class ServerCommands implements AdminCommands {
    private static final int ZXID_COUNTER_BITS = 32;
    /** The version of Paddock's digests, which differ from ZooKeeper's. */
    private static final int DIGEST_VERSION = 1;
    /** Limits lists that are collected before they are written, because they take several times the memory of their text. */
    static final int LISTED_MAX = 200_000;

    private final ProcessCommands process;
    private final ServerStatus status;
    private final ServerStatistics statistics;
    private final ObserverListing observers;

    /** @param process answers commands about the process, and all commands while the server does not serve clients */
    ServerCommands(ProcessCommands process, ServerStatus status, ServerStatistics statistics) {
        this.process = process;
        this.status = status;
        this.statistics = statistics;
        this.observers = new ObserverListing(status);
    }

    @Override
    public Answer answer(AdminCommand command, Map<String, String> parameters) {
        if (!status.isServing()) {
            return process.answer(command, parameters);
        }
        return switch (command) {
            case ENVIRONMENT, GET_TRACE_MASK, SET_TRACE_MASK -> process.answer(command, parameters);
            case CONFIGURATION -> Answer.of(configuration());
            case CONNECTION_STAT_RESET -> {
                status.resetConnectionStatistics();
                yield Answer.of(Map.of());
            }
            case CONNECTIONS -> Answer.of(connections(false));
            case DIGESTS -> Answer.of(digests());
            case DIRS -> Answer.of(directories());
            case DUMP -> listing(status.sessionCount() + status.tree().ephemeralCount(), this::dump);
            case HASH -> Answer.of("digests", List.of(digest()));
            case IS_READ_ONLY -> Answer.of("read_only", isReadOnly());
            case LAST_SNAPSHOT -> Answer.of(lastSnapshot());
            case LEADER -> leader();
            case MONITOR -> Answer.of(MntrFields.fields(status, statistics));
            case OBSERVER_CONNECTION_STAT_RESET -> {
                observers.reset();
                yield Answer.of(Map.of());
            }
            case OBSERVERS -> Answer.of(observers.fields());
            case RAFT -> Answer.of(raft());
            case RUOK -> Answer.of(Map.of());
            case SERVER_STATS -> Answer.of(server());
            case STAT_RESET -> {
                FourLetterCommands.reset(status, statistics);
                yield Answer.of(Map.of());
            }
            case STATS -> {
                Map<String, Object> fields = server();
                fields.putAll(connections(true));
                yield Answer.of(fields);
            }
            case VOTING_VIEW -> Answer.of("current_config", votingView());
            case WATCH_SUMMARY -> Answer.of(watchSummary());
            case WATCHES ->
                listing(status.watchCount(), () -> Map.of("session_id_to_watched_paths", watchesBySession()));
            case WATCHES_BY_PATH ->
                listing(
                        status.watchCount(),
                        () -> Map.of("path_to_session_ids", WatchTexts.sessionsByPath(status.watchers())));
            case ZABSTATE -> isAlone() ? process.answer(command, parameters) : Answer.of(zabState());
        };
    }

    private static Answer listing(long listed, Supplier<Map<String, Object>> fields) {
        return listed > LISTED_MAX ? Answer.TOO_LONG : Answer.of(fields.get());
    }

    private boolean isReadOnly() {
        return status.mode() == ServerMode.READ_ONLY;
    }

    private boolean isAlone() {
        return status.mode() == ServerMode.STANDALONE;
    }

    private Map<String, Object> configuration() {
        ServerConfig config = status.config();
        StorageFigures storage = status.storage();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("client_port", ConfText.port(config.clientPort().listen()));
        fields.put("data_dir", storage.dataDir());
        fields.put("data_log_dir", storage.logDir());
        fields.put("tick_time", config.ensemble().tickTimeMs());
        fields.put("max_client_cnxns", config.limits().connectionsPerAddressMax());
        fields.put("min_session_timeout", config.sessions().timeoutMinMs());
        fields.put("max_session_timeout", config.sessions().timeoutMaxMs());
        fields.put("server_id", ConfText.serverId(config.ensemble()));
        fields.put("client_port_listen_backlog", config.clientPort().listenBacklog());
        return fields;
    }

    private Map<String, Object> connections(boolean isBrief) {
        List<ConnectionStatus> all = status.connections();
        Stream<ConnectionStatus> plain = all.stream().filter(connection -> !connection.isEncrypted());
        Stream<ConnectionStatus> encrypted = all.stream().filter(ConnectionStatus::isEncrypted);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("connections", plain.map(connection -> connection(connection, isBrief)));
        fields.put("secure_connections", encrypted.map(connection -> connection(connection, isBrief)));
        return fields;
    }

    private static Map<String, Object> connection(ConnectionStatus connection, boolean isBrief) {
        ConnectionStatistics.Figures figures = connection.figures();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("remote_socket_address", connection.address());
        fields.put("interest_ops", connection.interestOps());
        fields.put("outstanding_requests", connection.queued());
        fields.put("packets_received", figures.received());
        fields.put("packets_sent", figures.sent());
        if (isBrief) {
            return fields;
        }
        fields.put("session_id", connection.sessionId());
        fields.put("last_operation", figures.lastOperation());
        fields.put("established", connection.establishedMs());
        fields.put("session_timeout", connection.sessionTimeoutMs());
        fields.put("last_cxid", figures.lastXid());
        fields.put("last_zxid", figures.lastZxid());
        fields.put("last_response_time", figures.lastResponseMs());
        fields.put("last_latency", figures.lastLatencyMs());
        fields.put("min_latency", figures.latencyMinMs());
        fields.put("avg_latency", figures.latencyAverageMs());
        fields.put("max_latency", figures.latencyMaxMs());
        return fields;
    }

    private Map<String, Object> directories() {
        StorageFigures storage = status.storage();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("datadir_size", storage.dataBytes());
        fields.put("logdir_size", storage.logBytes());
        return fields;
    }

    /** Only the leader knows when sessions expire. */
    private Map<String, Object> dump() {
        Map<Long, List<Long>> byExpiry = new TreeMap<>();
        if (isAlone() || status.mode() == ServerMode.LEADER) {
            for (SessionStatus session : status.sessions()) {
                byExpiry.computeIfAbsent(session.expiresAtMs(), time -> new ArrayList<>())
                        .add(session.id());
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("expiry_time_to_session_ids", byExpiry);
        fields.put("session_id_to_ephemeral_paths", status.ephemerals());
        return fields;
    }

    private Map<String, Object> digest() {
        DigestStatus digest = status.digest();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("zxid", digest.lastZxid());
        fields.put("digest_version", DIGEST_VERSION);
        fields.put("digest", digest.digest());
        return fields;
    }

    private Map<String, Object> digests() {
        DigestStatus digest = status.digest();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("applied_index", digest.appliedIndex());
        fields.put("applied_term", digest.appliedTerm());
        fields.putAll(digest());
        fields.put("history", digest.history());
        return fields;
    }

    private Map<String, Object> raft() {
        RaftStatus raft = status.raft();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("role", raft.role());
        fields.put("leader_id", raft.leaderId());
        fields.put("term", raft.term());
        fields.put("commit_index", raft.commitIndex());
        fields.put("applied_index", raft.appliedIndex());
        fields.put("snapshot_index", raft.snapshotIndex());
        fields.put("log_start_index", raft.logStartIndex());
        fields.put("log_end_index", raft.logEndIndex());
        fields.put("peers", raft.peers());
        return fields;
    }

    private Map<String, Object> lastSnapshot() {
        ServerStatistics.LastSnapshot last = statistics.lastSnapshot();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("zxid", Long.toHexString(last.zxid()));
        fields.put("timestamp", last.timeSeconds());
        return fields;
    }

    private Answer leader() {
        if (isAlone()) {
            return Answer.error("server is not initialized");
        }
        int leader = status.raft().leaderId();
        String host = status.members().stream()
                .filter(member -> member.id() == leader)
                .map(member -> member.raftAddress().host())
                .findFirst()
                .orElse("");
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("is_leader", status.mode() == ServerMode.LEADER);
        fields.put("leader_id", leader);
        fields.put("leader_ip", host);
        return Answer.of(fields);
    }

    private Map<String, Object> server() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", status.version());
        fields.put("read_only", isReadOnly());
        fields.put("server_stats", figures());
        fields.put("client_response", sizes(statistics.responseSizes()));
        if (status.mode() == ServerMode.LEADER) {
            fields.put("proposal_stats", sizes(statistics.proposalSizes()));
        }
        fields.put("node_count", status.tree().nodeCount());
        return fields;
    }

    private Map<String, Object> figures() {
        Summary latency = statistics.latency();
        StorageFigures storage = status.storage();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("packets_sent", statistics.packetsSent());
        fields.put("packets_received", statistics.packetsReceived());
        // Slow flushes are in mntr's fsynctime instead.
        fields.put("fsync_threshold_exceed_count", 0);
        fields.put("client_response_stats", sizes(statistics.responseSizes()));
        fields.put("uptime", status.uptimeMs());
        fields.put("data_dir_size", storage.dataBytes());
        fields.put("log_dir_size", storage.logBytes());
        fields.put("provider_null", false);
        fields.put("last_processed_zxid", status.lastZxid());
        fields.put("outstanding_requests", status.outstandingRequests());
        fields.put("server_state", status.mode().text());
        fields.put("avg_latency", latency.average());
        fields.put("max_latency", latency.max());
        fields.put("min_latency", latency.min());
        fields.put("num_alive_client_connections", status.connections().size());
        fields.put("auth_failed_count", statistics.counted(Counter.AUTH_FAILED_COUNT));
        fields.put("non_mtlsremote_conn_count", statistics.counted(Counter.NON_MTLS_REMOTE_CONN_COUNT));
        fields.put("non_mtlslocal_conn_count", statistics.counted(Counter.NON_MTLS_LOCAL_CONN_COUNT));
        return fields;
    }

    private static Map<String, Object> sizes(Sizes sizes) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("last_buffer_size", sizes.last());
        fields.put("min_buffer_size", sizes.min());
        fields.put("max_buffer_size", sizes.max());
        return fields;
    }

    private Map<String, Object> votingView() {
        Map<String, Object> members = new LinkedHashMap<>();
        for (EnsembleMember member : status.members()) {
            if (member.role() == Role.PARTICIPANT) {
                members.put(Integer.toString(member.id()), member(member));
            }
        }
        return members;
    }

    private Map<String, Object> member(EnsembleMember member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("server_addresses", List.of(member.raftAddress().toString()));
        fields.put("election_addresses", List.of(member.peerAddress().toString()));
        fields.put("client_address", clientAddress(member));
        fields.put("learner_type", member.role().text());
        return fields;
    }

    /** A server's line may lack the client port. This server knows its own. */
    private String clientAddress(EnsembleMember member) {
        if (!member.clientAddress().isNone()) {
            return member.clientAddress().toString();
        }
        return member.id() == status.config().ensemble().serverId()
                ? status.config().clientPort().listen().toString()
                : "";
    }

    private Map<String, Object> watchSummary() {
        WatchFigures figures = status.watchFigures();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("num_connections", figures.watchers());
        fields.put("num_paths", figures.paths());
        fields.put("num_total_watches", figures.watches());
        return fields;
    }

    private Map<Long, List<String>> watchesBySession() {
        Map<Long, List<String>> paths = new LinkedHashMap<>();
        for (WatcherStatus watcher : status.watchers()) {
            List<String> watched = paths.computeIfAbsent(watcher.sessionId(), session -> new ArrayList<>());
            watcher.forEach(watched::add);
        }
        return paths;
    }

    private Map<String, Object> zabState() {
        long zxid = status.lastZxid();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("myid", Math.max(0, status.config().ensemble().serverId()));
        fields.put("is_leader", status.mode() == ServerMode.LEADER);
        fields.put("client_address", status.config().clientPort().listen().toString());
        fields.put("voting", status.mode() != ServerMode.OBSERVER);
        fields.put("last_zxid", "0x" + Long.toHexString(zxid));
        fields.put("zab_epoch", zxid >>> ZXID_COUNTER_BITS);
        fields.put("zab_counter", zxid & 0xffffffffL);
        fields.put("zabstate", isReadOnly() ? "election" : "broadcast");
        return fields;
    }
}
