package io.paddock.textfile;

/** A text cannot be decoded. The message begins with the place: {@code 12: ...} for a line, {@code 12:7: ...} for a column. */
public final class InvalidTextException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidTextException(String message) {
        super(message);
    }
}
