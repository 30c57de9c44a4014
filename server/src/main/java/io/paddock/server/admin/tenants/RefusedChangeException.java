package io.paddock.server.admin.tenants;

import io.paddock.outcome.ErrorCode;

/** A change of the rules that was not made, or not for certain. The message is for the operator. */
final class RefusedChangeException extends Exception {
    private static final long serialVersionUID = 1;

    private final ErrorCode error;

    RefusedChangeException(ErrorCode error, String message) {
        super(message);
        this.error = error;
    }

    /** Returns the refusal of a request that is wrong in itself. */
    static RefusedChangeException invalid(String message) {
        return new RefusedChangeException(ErrorCode.BAD_ARGUMENTS, message);
    }

    /** Returns the refusal of a request that does not fit the present state. */
    static RefusedChangeException conflict(String message) {
        return new RefusedChangeException(ErrorCode.NODE_EXISTS, message);
    }

    /** Fails unless a write has succeeded. A write that has met another one's change fails with BadVersion. */
    static void requireDone(ErrorCode error) throws RefusedChangeException {
        switch (error) {
            case OK -> {}
            case BAD_VERSION, NODE_EXISTS, NO_NODE ->
                throw new RefusedChangeException(ErrorCode.BAD_VERSION, "Other changes keep interfering; try again");
            case OPERATION_TIMEOUT ->
                throw new RefusedChangeException(
                        error, "The ensemble has not answered in time, and may still make the change");
            default -> throw conflict("The ensemble has refused a step of the change with " + error);
        }
    }

    ErrorCode error() {
        return error;
    }
}
