package io.paddock.textfile;

import java.io.IOException;

/** A text cannot be decoded. The message begins with the place: {@code 12: ...} for a line, {@code 12:7: ...} for a column. */
public final class InvalidTextException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidTextException(String message) {
        super(message);
    }
}
