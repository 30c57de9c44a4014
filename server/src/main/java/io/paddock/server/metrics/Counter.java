package io.paddock.server.metrics;

import java.util.Locale;

/** Counters in {@code mntr}. The key is the name in lower case. */
public enum Counter {
    /** Requests and events that lacked a grant, also in trial mode. */
    ACCESS_RULE_DENIALS,
    /** Lines of the audit log that were dropped because its disk or pipe did not take them in time. */
    AUDIT_LINES_DROPPED,
    /** Times a client failed to authenticate. */
    AUTH_FAILED_COUNT,
    /** Bytes of packets from clients, without their length fields. */
    BYTES_RECEIVED_COUNT,
    /** Raft entries that were committed and applied here. */
    COMMIT_COUNT,
    /** Connections closed before a word, because this server does not serve. */
    CNXN_CLOSED_WITHOUT_ZK_SERVER_RUNNING,
    /** Connections that ended at the other side. */
    CONNECTION_DROP_COUNT,
    /** Connections refused because there are too many. */
    CONNECTION_REJECTED,
    /** Containers, TTL znodes and quotas refused because clients hold as much memory as they may. */
    CONTAINERS_REJECTED,
    /** Handshakes begun. */
    CONNECTION_REQUEST_COUNT,
    /** Sessions that came back over a new connection. */
    CONNECTION_REVALIDATE_COUNT,
    /** Closed connections whose watches are removed. */
    DEAD_WATCHERS_CLEARED,
    /** Connections that had watches when they closed. */
    DEAD_WATCHERS_QUEUED,
    /** Times another server began to follow this leader without needing a snapshot. */
    DIFF_COUNT,
    /** Times servers were found to hold different states after the same Raft entry. */
    DIGEST_MISMATCHES_COUNT,
    /** Expected names of the ensemble that were wrong. */
    ENSEMBLE_AUTH_FAIL,
    /** Clients that expected no name of the ensemble. */
    ENSEMBLE_AUTH_SKIP,
    /** Expected names of the ensemble that were right. */
    ENSEMBLE_AUTH_SUCCESS,
    /** Ephemerals refused because clients hold as much memory as they may. */
    EPHEMERALS_REJECTED,
    /** Connections of ClickHouse that use the extensions of its Keeper. */
    KEEPER_CONNECTIONS,
    /** Those with 64-bit xids. */
    KEEPER_LONG_XID_CONNECTIONS,
    /** MultiReads in ClickHouse's form. */
    KEEPER_MULTI_READ,
    /** Requests and parts with opcode 500. */
    KEEPER_FILTERED_LIST,
    /** Requests and parts with opcode 501. */
    KEEPER_CHECK_NOT_EXISTS,
    /** Requests and parts with opcode 502. */
    KEEPER_CREATE_IF_NOT_EXISTS,
    /** Requests and parts with opcode 503. */
    KEEPER_REMOVE_RECURSIVE,
    /** Requests and parts with opcode 504. */
    KEEPER_CHECK_STAT,
    /** Requests and parts with opcode 505. */
    KEEPER_TRY_REMOVE,
    /** Requests and parts with opcode 506. */
    KEEPER_LIST_WITH_STAT_AND_DATA,
    /** Requests and parts with opcode 507. */
    KEEPER_LIST_RECURSIVE,
    /** Listings and multiReads of those extensions that were refused because of their size. */
    KEEPER_READS_REJECTED,
    /** Requests refused because large ones took too much memory. */
    LARGE_REQUESTS_REJECTED,
    /** Entries of whose commit this server has learned from a leader. */
    LEARNER_COMMIT_RECEIVED_COUNT,
    /** Entries that this server has received from a leader. */
    LEARNER_PROPOSAL_RECEIVED_COUNT,
    /** Log messages that were dropped because the log's disk or pipe did not take them in time. */
    LOG_MESSAGES_DROPPED,
    /** Connections that a client closed because it got a reply longer than its limit. */
    LONG_REPLIES_REJECTED,
    /** Long requests that had to wait because clients hold as much memory as they may. */
    LONG_REQUESTS_DELAYED,
    /** Times this server looked for a leader. */
    LOOKING_COUNT,
    /** Clients on this machine that do not use TLS. */
    NON_MTLS_LOCAL_CONN_COUNT,
    /** Those on others. */
    NON_MTLS_REMOTE_CONN_COUNT,
    /** Writes that this server has packed into batches. */
    PREP_PROCESSOR_REQUEST_QUEUED,
    /** Raft entries this server proposed as leader. */
    PROPOSAL_COUNT,
    /** Committed entries that were queued for the apply thread. */
    REQUEST_COMMIT_QUEUED,
    /** Times the request throttle made a request wait. */
    REQUEST_THROTTLE_WAIT_COUNT,
    /** Bytes of replies. */
    RESPONSE_BYTES,
    /** The AdminServer's restores that failed. */
    RESTORE_ERROR_COUNT,
    /** Those that came too early. */
    RESTORE_RATE_LIMITED_COUNT,
    /** Requests to resume a session that this leader got from other servers. */
    REVALIDATE_COUNT,
    /** Connections closed because they never opened a session. */
    SESSIONLESS_CONNECTIONS_EXPIRED,
    /** Times another server needed a snapshot to follow this leader. */
    SNAP_COUNT,
    /** The AdminServer's snapshots that failed. */
    SNAPSHOT_ERROR_COUNT,
    /** Those that came too early. */
    SNAPSHOT_RATE_LIMITED_COUNT,
    /** Requests that were carried out although nobody waited for them any more. */
    STALE_REQUESTS,
    /** Those that were dropped. */
    STALE_REQUESTS_DROPPED,
    /** Sessions that expired. */
    STALE_SESSIONS_EXPIRED,
    /** Entries that were queued for the disk. */
    SYNC_PROCESSOR_REQUEST_QUEUED,
    /** Requests answered with ThrottledOp. */
    THROTTLED_OPS,
    /** TLS handshakes that failed. */
    UNSUCCESSFUL_HANDSHAKE,
    /** Watches refused because clients hold as much memory as they may. */
    WATCHES_REJECTED,
    /** Bytes of watch events. */
    WATCH_BYTES,
    /** Pauses of clients that wrote faster than the store compacts. */
    WRITERS_DELAYED;

    /** The key in {@code mntr}, without {@code zk_}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
