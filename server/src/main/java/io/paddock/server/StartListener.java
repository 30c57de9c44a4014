package io.paddock.server;

import io.paddock.server.config.HostPort;
import java.net.URI;

/** Is notified of the progress of a server's start. Any thread. */
public interface StartListener {
    /** The server has no leader; its log names the servers that it waits for. May be called several times, also after {@link #serving}. */
    void waitingForPeers();

    /** The web console has opened its port. Called before the other methods, if at all. */
    default void consoleAt(String url, URI loginPage) {}

    /** The ports are open and answer four-letter commands, while the start waits for other servers. */
    default void portsOpened() {}

    /** Clients are served at {@code address} for the first time. */
    void serving(HostPort address);
}
