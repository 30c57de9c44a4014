package io.paddock.server.process;

import java.io.IOException;
import java.net.InetSocketAddress;

/** The server cannot listen on a port for clients or HTTP, usually because another process does. */
public final class UnavailablePortException extends IOException {
    private static final long serialVersionUID = 1;

    /** Names the address, and the system's reason from {@code cause}. */
    public UnavailablePortException(InetSocketAddress address, Throwable cause) {
        super("cannot listen on " + address + ": " + cause.getMessage(), cause);
    }
}
