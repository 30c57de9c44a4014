package io.paddock.server.ensemble.protocol;

import java.util.Optional;

/**
 * The numbers in {@link ServerStats}, each with its name between servers and its name as a metric. Programs and released
 * servers read these names, so they never change. Counts grow from the start of the server.
 */
public enum Stat {
    UPTIME_MS("uptimeMs", ""),
    /** A monotonic clock, from which readers compute rates. */
    MEASURED_MS("measuredMs", ""),
    HEAP_BYTES("heapBytes", ""),
    HEAP_BYTES_MAX("heapBytesMax", ""),
    CLOCK_AHEAD_MS("condition.clock_ahead_ms", "clock_ahead_ms"),
    /** How far the time in the log is ahead of the clock. */
    LOG_AHEAD_MS("condition.log_ahead_ms", ""),
    /** How far the time in the log has gone back, for a day after that. */
    LOG_SETBACK_MS("condition.log_setback_ms", ""),
    FORMAT("", "format"),
    FORMAT_SUPPORTED("", "format_supported"),
    ADMISSION_PHASE("", "admission_phase"),

    /** -1 without a leader. */
    LEADER_ID("leader", "raft_leader_id"),
    TERM("term", "raft_term"),
    FIRST_INDEX("", "raft_log_first_index"),
    LAST_INDEX("lastIndex", "raft_log_last_index"),
    COMMITTED_INDEX("", "raft_committed_index"),
    APPLIED_INDEX("appliedIndex", "raft_applied_index"),
    SNAPSHOT_INDEX("", "raft_snapshot_index"),
    LOG_BYTES("", "raft_log_bytes"),
    LOG_BYTES_SINCE_SNAPSHOT("", "raft_log_bytes_since_snapshot"),

    ZXID("condition.zxid", ""),
    ZNODES("znodes", ""),
    EPHEMERALS("ephemerals", ""),
    SESSIONS("sessions", ""),
    WATCHES("watches", ""),
    CONNECTIONS("connections", ""),
    OUTSTANDING("outstanding", ""),
    READS("reads", ""),
    WRITES("writes", ""),
    LATENCY_SUM_MS("latencySumMs", ""),
    LATENCY_COUNT("latencyCount", ""),
    CLIENT_MEMORY_BYTES("", "client_memory_bytes"),
    CLIENT_MEMORY_BYTES_MAX("", "client_memory_bytes_max"),
    CLIENT_MEMORY_PERCENT("condition.client_memory_percent", ""),

    DATA_DIR_BYTES("dataBytes", "data_dir_bytes"),
    DATA_DIR_FREE_BYTES("freeBytes", "data_dir_free_bytes"),
    /** The free space and the size of the disk that is fuller, of those with the store and with the log. */
    DISK_FREE_BYTES("condition.disk_free_bytes", ""),
    DISK_BYTES("condition.disk_bytes", ""),
    /** The inodes of the disk that has fewer left. Missing if they are unknown or have no limit. */
    DISK_FREE_INODES("condition.disk_free_inodes", ""),
    DISK_INODES("condition.disk_inodes", ""),
    /** The free space beyond the reserve; negative if a disk is nearly full. Other servers reject growth by it. */
    DISK_SPARE_BYTES("condition.disk_spare_bytes", "disk_spare_bytes"),
    DISK_REJECTS_GROWTH("", "disk_rejects_growth"),
    /** The average time of an fsync of the log in the last minute, if there were enough; the median of a slow disk. */
    FSYNC_MS("condition.fsync_ms", ""),
    SLOW_FSYNC_MS("", "slow_fsync_ms"),
    /** How long a client must wait for this server's store after writing 1,000 bytes. Other servers delay theirs by it. */
    WRITE_DELAY_NANOS("condition.write_delay_nanos", ""),

    /** The age of the newest backup. Missing if the server has none. */
    BACKUP_AGE_SECONDS("condition.backup_age_seconds", ""),
    /** The age by which the schedule goes, which is never missing. */
    BACKUP_SCHEDULE_AGE_SECONDS("", "backup_age_seconds"),
    /** For how long a scheduled backup has been due. */
    BACKUP_OVERDUE_SECONDS("condition.backup_overdue_seconds", ""),
    /** 0 without a schedule. */
    BACKUP_INTERVAL_SECONDS("condition.backup_interval_seconds", "backup_interval_seconds"),
    /** 1 if the last backup has failed. */
    BACKUP_FAILED("condition.backup_failed", ""),
    /** 1 while the directory of the backups does not answer. */
    BACKUP_HANGS("condition.backup_hangs", ""),
    /** 1 if a hard quota has rejected a write in the last five minutes, while this server was the leader. */
    QUOTA_REACHED("condition.quota_reached", ""),
    /** 1 while ZooKeeper's files lie where a backup job would take them for current ones. */
    STALE_FILES("condition.stale_files", ""),
    PAST_BYTES("", "past_bytes"),
    PAST_BEGIN_TIME_SECONDS("", "past_begin_time_seconds"),
    /** 1 while the past is shorter than promised. */
    PAST_CUT("condition.past_cut", ""),
    /** 1 until the server has completed the last purge. */
    PURGE_PENDING("condition.purge_pending", ""),
    /** 1 while the background check for corruption cannot complete. */
    CHECK_FAILED("condition.check_failed", ""),
    /** Is the same on servers with the same file of access rules. Missing without a file. */
    ACCESS_RULES_CHECKSUM("condition.access_rules_checksum", ""),
    /** That of the file whose rules the ensemble has stored, if any. */
    ACCESS_RULES_STORED("condition.access_rules_stored", ""),
    /** 1 while rules are enforced although strangers can connect as servers. Otherwise missing. */
    ACCESS_RULES_OPEN_PEERS("condition.access_rules_open_peers", ""),
    /** 0 in trial mode, otherwise 1. Missing without rules, like the next. */
    ACCESS_RULES_ENFORCED("condition.access_rules_enforced", "access_rules_enforced"),
    /** 1 while the last change of their file is not in force. */
    ACCESS_RULES_FAULTY("", "access_rules_faulty"),
    /** The line of that fault, or 0 for the file as a whole. Missing without a fault. */
    ACCESS_RULES_FAULTY_LINE("condition.access_rules_faulty_line", ""),
    CHANGE_FEED_BYTES("", "change_feed_bytes"),
    CHANGE_FEED_OLDEST_ZXID("", "change_feed_oldest_zxid"),
    CHANGE_FEED_READERS("", "change_feed_readers"),

    /** The remaining and the whole validity of the certificate that expires first. Both are 0 without TLS. */
    CERTIFICATE_LEFT_SECONDS("", "certificate_left_seconds"),
    CERTIFICATE_LIFETIME_SECONDS("", "certificate_lifetime_seconds"),
    /** The validity of the certificate that expires first, in ms since 1970. */
    CERTIFICATE_BEGIN_MS("condition.certificate_begin_ms", ""),
    CERTIFICATE_END_MS("condition.certificate_end_ms", "");

    private final String wireName;
    private final String metricName;

    /**
     * @param wireName empty if other servers do not get it. Every release shows it under this name in the HTTP API, unless
     *     it begins with {@code condition.}
     * @param metricName empty if it is not among Paddock's own metrics
     */
    Stat(String wireName, String metricName) {
        this.wireName = wireName;
        this.metricName = metricName;
    }

    Optional<String> wireName() {
        return wireName.isEmpty() ? Optional.empty() : Optional.of(wireName);
    }

    Optional<String> metricName() {
        return metricName.isEmpty() ? Optional.empty() : Optional.of(metricName);
    }
}
