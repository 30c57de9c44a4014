package io.paddock.server.admin.past;

import io.paddock.past.PastStatus;

/** Ends a query with a reason for its client. Unchecked, because it passes through the store's scans. */
final class QueryRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final PastStatus.State state;

    QueryRejectedException(PastStatus.State state, String reason) {
        super(reason);
        this.state = state;
    }

    PastStatus.State state() {
        return state;
    }
}
