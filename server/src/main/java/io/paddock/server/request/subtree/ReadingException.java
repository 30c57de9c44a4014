package io.paddock.server.request.subtree;

import io.paddock.outcome.ErrorCode;

/** A subtree cannot be read, or its reading cannot continue. */
public final class ReadingException extends Exception {

    private static final long serialVersionUID = 1;

    private final ErrorCode error;

    ReadingException(ErrorCode error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** Returns the failure of a reading that has lost its moment. A new reading may succeed. */
    static ReadingException lost(String reason) {
        return new ReadingException(
                ErrorCode.OPERATION_TIMEOUT, "the reading of the subtree has ended, because " + reason);
    }

    /**
     * Returns {@code NO_NODE} or {@code NO_AUTH} as {@code exists} would for the root, or {@code OPERATION_TIMEOUT} if
     * the client must begin again.
     */
    public ErrorCode error() {
        return error;
    }
}
