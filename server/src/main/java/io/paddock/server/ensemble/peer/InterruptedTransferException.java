package io.paddock.server.ensemble.peer;

import io.paddock.server.process.Progress;
import java.io.IOException;

/** The connection ended after more of a snapshot had arrived. The next transfer from the same server continues there. */
public final class InterruptedTransferException extends IOException {

    private static final long serialVersionUID = 1;

    InterruptedTransferException(long arrivedBytes, long totalBytes, Throwable cause) {
        super(
                "the transfer will continue after " + arrivedBytes / Progress.MB + " of " + totalBytes / Progress.MB
                        + " MB: " + cause.getMessage(),
                cause);
    }
}
