package io.paddock.server.ensemble.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServerStatsCodecTest {
    private static final List<String> SHOWN = names("""
            appliedIndex connections dataBytes ephemerals freeBytes heapBytes heapBytesMax lastIndex
            latencyCount latencySumMs leader measuredMs outstanding reads sessions term uptimeMs watches writes
            znodes
            """);
    private static final List<String> HIDDEN = names("""
            condition.backup_age_seconds condition.backup_failed condition.backup_interval_seconds
            condition.backup_overdue_seconds condition.certificate_begin_ms condition.certificate_end_ms
            condition.client_memory_percent condition.clock_ahead_ms condition.disk_bytes
            condition.disk_free_bytes condition.disk_spare_bytes condition.fsync_ms condition.zxid
            """);
    private static final List<String> METRICS = names("""
            admission_phase backup_age_seconds backup_interval_seconds change_feed_bytes change_feed_oldest_zxid
            change_feed_readers client_memory_bytes client_memory_bytes_max clock_ahead_ms data_dir_bytes
            data_dir_free_bytes disk_rejects_growth disk_spare_bytes format format_supported
            past_begin_time_seconds past_bytes raft_applied_index raft_committed_index raft_leader_id
            raft_log_bytes raft_log_bytes_since_snapshot raft_log_first_index raft_log_last_index
            raft_snapshot_index raft_term slow_fsync_ms
            """);

    private static final ServerStats EVERY_NUMBER =
            ServerStats.of(Stream.of(Stat.values()).collect(Collectors.toMap(stat -> stat, stat -> 1L)), Map.of());

    private static List<String> names(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    @Test
    void theNumbersKeepTheirNames() {
        assertThat(ServerStatsCodec.encode(EVERY_NUMBER).keySet())
                .containsAll(SHOWN)
                .containsAll(HIDDEN);
        assertThat(ServerStatsCodec.json(EVERY_NUMBER, OptionalLong.empty())).containsOnlyKeys(SHOWN);
        assertThat(ServerStatsCodec.metrics(EVERY_NUMBER).keySet()).containsAll(METRICS);
    }

    @Test
    void theApiPassesOnTheStatisticsOfALaterReleaseAndInventsNoMissingOnes() {
        ServerStats stats = ServerStatsCodec.decode(Map.of(
                "role",
                "witness",
                "term",
                "7",
                "later",
                "5",
                "laterWord",
                "a b",
                "condition.later",
                "1",
                "lagOf2",
                "3",
                "clientAddress",
                "zk1:2181",
                "condition.refusals",
                "LATER"));

        assertThat(ServerStatsCodec.json(stats, OptionalLong.of(4)))
                .containsExactly(
                        Map.entry("lag", 4L),
                        Map.entry("later", 5L),
                        Map.entry("laterWord", "a b"),
                        Map.entry("role", "witness"),
                        Map.entry("term", 7L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "CONNECTIONS,SESSIONS"})
    void stringsSurviveARoundTrip(String refusals) {
        Map<String, String> fields = Map.of(
                "role", "leader", "version", "0.3.0", "clientAddress", "zk1:2181", "condition.refusals", refusals);

        ServerStats stats = ServerStatsCodec.decode(fields);

        assertThat(stats.unknown()).isEmpty();
        assertThat(ServerStatsCodec.encode(stats)).isEqualTo(fields);
    }

    @Test
    void aNegativeLagIsZeroExceptAsAMetric() {
        ServerStats stats = ServerStats.of(Map.of(), Map.of(2, -1L));

        assertThat(ServerStatsCodec.encode(stats)).containsExactly(Map.entry("lagOf2", 0L));
        assertThat(ServerStatsCodec.metrics(stats)).containsExactly(Map.entry("raft_peer_2_lag_entries", -1L));
    }
}
