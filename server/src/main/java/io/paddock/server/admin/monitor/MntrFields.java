package io.paddock.server.admin.monitor;

import io.paddock.server.config.Role;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Summary;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The fields of {@code mntr}, which the HTTP command {@code monitor} and Prometheus report, too. Keys are ZooKeeper's. Those of ZooKeeper's internal
 * queues are missing, because Paddock has no such queues.
 *
 * <p>A new counter or latency needs only a {@link Counter} or {@link io.paddock.server.metrics.Timing}. A new gauge belongs
 * into {@link ServerStatus#paddockMetrics}.
 */
final class MntrFields {
    private final ServerStatus status;
    private final ServerStatistics statistics;
    private final BiConsumer<String, Object> fields;

    private MntrFields(ServerStatus status, ServerStatistics statistics, BiConsumer<String, Object> fields) {
        this.status = status;
        this.statistics = statistics;
        this.fields = fields;
    }

    /** The answer to {@code mntr}. */
    static String text(ServerStatus status, ServerStatistics statistics) {
        StringBuilder text = new StringBuilder();
        fields(status, statistics)
                .forEach((key, value) -> text.append("zk_")
                        .append(key)
                        .append('\t')
                        .append(value)
                        .append('\n'));
        return text.toString();
    }

    /** All fields, in their order. */
    static Map<String, Object> fields(ServerStatus status, ServerStatistics statistics) {
        Map<String, Object> fields = new LinkedHashMap<>();
        forEachFigure(status, statistics, fields::put);
        statistics.forEachMetric(fields::put);
        unusedCounters(fields.keySet()).forEach(counter -> fields.remove(counter.key()));
        new NamespaceMetrics(status, statistics).forEachField(fields::put);
        return fields;
    }

    /** The counters that a server with these figures does not report, because their feature is off. */
    static Set<Counter> unusedCounters(Set<String> figures) {
        return figures.contains("access_rules_enforced") ? Set.of() : Set.of(Counter.ACCESS_RULE_DENIALS);
    }

    /** The current values: numbers, and a few texts. */
    static void forEachFigure(ServerStatus status, ServerStatistics statistics, BiConsumer<String, Object> fields) {
        MntrFields monitor = new MntrFields(status, statistics, fields);
        monitor.server();
        monitor.tree();
        monitor.process();
        monitor.ensemble();
        status.paddockMetrics().forEach(fields);
    }

    private void server() {
        fields.accept("version", status.version());
        fields.accept("server_state", status.mode().text());
        if (!status.mode().peerState().isEmpty()) {
            fields.accept("peer_state", status.mode().peerState());
        }
        Summary latency = statistics.latency();
        fields.accept("avg_latency", latency.average());
        fields.accept("max_latency", latency.max());
        fields.accept("min_latency", latency.min());
        fields.accept("packets_received", statistics.packetsReceived());
        fields.accept("packets_sent", statistics.packetsSent());
        fields.accept("num_alive_connections", status.connections().size());
        fields.accept("outstanding_requests", status.outstandingRequests());
        fields.accept("uptime", status.uptimeMs());
        fields.accept("connection_drop_probability", status.connectionDropProbability());
        fields.accept("last_client_response_size", statistics.responseSizes().last());
        fields.accept("max_client_response_size", statistics.responseSizes().max());
        fields.accept("min_client_response_size", statistics.responseSizes().min());
    }

    private void tree() {
        ServerStatus.TreeFigures tree = status.tree();
        fields.accept("znode_count", tree.nodeCount());
        fields.accept("watch_count", status.watchCount());
        fields.accept("ephemerals_count", tree.ephemeralCount());
        fields.accept("approximate_data_size", tree.approximateDataBytes());
        fields.accept("global_sessions", status.sessionCount());
        fields.accept("local_sessions", 0);
    }

    private void process() {
        fields.accept("open_file_descriptor_count", status.fileDescriptors().open());
        fields.accept("max_file_descriptor_count", status.fileDescriptors().max());
    }

    private void ensemble() {
        if (status.mode() == ServerMode.STANDALONE) {
            return;
        }
        fields.accept(
                "quorum_size",
                status.members().stream()
                        .filter(member -> member.role() == Role.PARTICIPANT)
                        .count());
        if (status.mode() != ServerMode.LEADER) {
            return;
        }
        ServerStatus.LeaderFigures leader = status.leader();
        fields.accept("leader_uptime", leader.uptimeMs());
        fields.accept("learners", leader.syncedFollowers() + leader.syncedObservers());
        fields.accept("synced_followers", leader.syncedFollowers());
        fields.accept("synced_non_voting_followers", 0);
        fields.accept("synced_observers", leader.syncedObservers());
        fields.accept("pending_syncs", leader.pendingSyncs());
        fields.accept("last_proposal_size", statistics.proposalSizes().last());
        fields.accept("max_proposal_size", statistics.proposalSizes().max());
        fields.accept("min_proposal_size", statistics.proposalSizes().min());
    }
}
