package io.paddock.server.admin.monitor;

import io.paddock.server.config.Role;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Summary;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The fields of {@code mntr}, which the HTTP command {@code monitor} and Prometheus report, too. Keys are ZooKeeper's. Those of ZooKeeper's internal
 * queues are missing, because Paddock has no such queues.
 *
 * <p>A new counter or latency needs only a {@link io.paddock.server.metrics.Counter} or {@link io.paddock.server.metrics.Timing}. A new gauge belongs
 * into {@link ServerStatus#paddockMetrics}.
 */
final class MntrFields {
    private final ServerStatus status;
    private final ServerStatistics statistics;
    private final BiConsumer<String, Object> teller;

    private MntrFields(ServerStatus status, ServerStatistics statistics, BiConsumer<String, Object> teller) {
        this.status = status;
        this.statistics = statistics;
        this.teller = teller;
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
        return fields;
    }

    /** The current values: numbers, and a few texts. */
    static void forEachFigure(ServerStatus status, ServerStatistics statistics, BiConsumer<String, Object> teller) {
        MntrFields monitor = new MntrFields(status, statistics, teller);
        monitor.server();
        monitor.tree();
        monitor.process();
        monitor.ensemble();
        status.paddockMetrics().forEach(teller);
    }

    private void server() {
        teller.accept("version", status.version());
        teller.accept("server_state", status.mode().text());
        if (!status.mode().peerState().isEmpty()) {
            teller.accept("peer_state", status.mode().peerState());
        }
        Summary latency = statistics.latency();
        teller.accept("avg_latency", latency.average());
        teller.accept("max_latency", latency.max());
        teller.accept("min_latency", latency.min());
        teller.accept("packets_received", statistics.packetsReceived());
        teller.accept("packets_sent", statistics.packetsSent());
        teller.accept("num_alive_connections", status.connections().size());
        teller.accept("outstanding_requests", status.outstandingRequests());
        teller.accept("uptime", status.uptimeMs());
        teller.accept("connection_drop_probability", status.connectionDropProbability());
        teller.accept("last_client_response_size", statistics.responseSizes().last());
        teller.accept("max_client_response_size", statistics.responseSizes().max());
        teller.accept("min_client_response_size", statistics.responseSizes().min());
    }

    private void tree() {
        ServerStatus.TreeFigures tree = status.tree();
        teller.accept("znode_count", tree.nodeCount());
        teller.accept("watch_count", status.watchCount());
        teller.accept("ephemerals_count", tree.ephemeralCount());
        teller.accept("approximate_data_size", tree.approximateDataBytes());
        teller.accept("global_sessions", status.sessionCount());
        teller.accept("local_sessions", 0);
    }

    private void process() {
        teller.accept("open_file_descriptor_count", status.fileDescriptors().open());
        teller.accept("max_file_descriptor_count", status.fileDescriptors().max());
    }

    private void ensemble() {
        if (status.mode() == ServerMode.STANDALONE) {
            return;
        }
        teller.accept(
                "quorum_size",
                status.members().stream()
                        .filter(member -> member.role() == Role.PARTICIPANT)
                        .count());
        if (status.mode() != ServerMode.LEADER) {
            return;
        }
        ServerStatus.LeaderFigures leader = status.leader();
        teller.accept("leader_uptime", leader.uptimeMs());
        teller.accept("learners", leader.syncedFollowers() + leader.syncedObservers());
        teller.accept("synced_followers", leader.syncedFollowers());
        teller.accept("synced_non_voting_followers", 0);
        teller.accept("synced_observers", leader.syncedObservers());
        teller.accept("pending_syncs", leader.pendingSyncs());
        teller.accept("last_proposal_size", statistics.proposalSizes().last());
        teller.accept("max_proposal_size", statistics.proposalSizes().max());
        teller.accept("min_proposal_size", statistics.proposalSizes().min());
    }
}
