package io.paddock.server.security.rules;

/** A file with access rules is faulty. The message quotes nothing from it, because a faulty line may have a password. */
final class InvalidRulesException extends Exception {
    private static final long serialVersionUID = 1;

    private final int line;

    /** @param line the number of the line, or 0 for the file as a whole */
    InvalidRulesException(int line, String message) {
        super(message);
        this.line = line;
    }

    int line() {
        return line;
    }
}
