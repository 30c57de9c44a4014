package io.paddock.server.storage.changes;

/** The next changes of a reader are not recorded any more. */
final class LostChangesException extends Exception {

    private static final long serialVersionUID = 1;

    LostChangesException(String message) {
        super(message);
    }
}
