package io.paddock.server.ensemble.peer;

import java.io.IOException;

/**
 * This start of the server must end, and the next one repairs the cause without an operator. The reason is on disk. A
 * {@link io.paddock.raft.FatalHandler} that gets this exception may return and start the server again in the same process.
 */
public final class RestartException extends IOException {

    private static final long serialVersionUID = 1;

    /** @param reason what is wrong with the data of this server */
    public RestartException(String reason) {
        super(reason);
    }
}
