package io.paddock.server.request.wire;

import io.paddock.outcome.ErrorCode;

/** The error codes that a client understands. {@link BodyWriter} passes every error of a reply through this. */
enum KnownErrors {
    ZOOKEEPER,
    /** ClickHouse's behaviour is undefined for a code that it does not know: a query of 26.7 never returns. */
    CLICKHOUSE;

    /** Returns the number that the client gets for an error. */
    int codeOf(ErrorCode error) {
        return (this == CLICKHOUSE ? forClickHouse(error) : error).code();
    }

    private static ErrorCode forClickHouse(ErrorCode error) {
        return switch (error) {
            case OK,
                    SYSTEM_ERROR,
                    RUNTIME_INCONSISTENCY,
                    MARSHALLING_ERROR,
                    UNIMPLEMENTED,
                    OPERATION_TIMEOUT,
                    BAD_ARGUMENTS,
                    NO_NODE,
                    NO_AUTH,
                    BAD_VERSION,
                    NO_CHILDREN_FOR_EPHEMERALS,
                    NODE_EXISTS,
                    NOT_EMPTY,
                    SESSION_EXPIRED,
                    INVALID_ACL,
                    AUTH_FAILED,
                    SESSION_MOVED -> error;
            // Older releases lack these, but neither ask for a read-only server nor remove watches.
            case NOT_READ_ONLY, NO_WATCHER -> error;
            // Only recent releases know Keeper's code for a lack of memory. A timeout would claim an unknown outcome.
            case THROTTLED_OP, QUOTA_EXCEEDED -> ErrorCode.SYSTEM_ERROR;
            case REQUEST_TIMEOUT -> ErrorCode.OPERATION_TIMEOUT;
            case SESSION_CLOSED_REQUIRE_SASL_AUTH -> ErrorCode.AUTH_FAILED;
            case RECONFIG_DISABLED -> ErrorCode.UNIMPLEMENTED;
            case NEW_CONFIG_NO_QUORUM, RECONFIG_IN_PROGRESS, EPHEMERAL_ON_LOCAL_SESSION -> ErrorCode.BAD_ARGUMENTS;
        };
    }
}
