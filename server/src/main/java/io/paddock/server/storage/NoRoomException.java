package io.paddock.server.storage;

import java.io.IOException;

/** A task was given up, because it would take disk space or heap that the server needs. */
public final class NoRoomException extends IOException {
    private static final long serialVersionUID = 1;

    public NoRoomException(String reason) {
        super(reason);
    }
}
