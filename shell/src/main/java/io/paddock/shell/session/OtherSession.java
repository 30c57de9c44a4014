package io.paddock.shell.session;

import io.paddock.shell.outcome.ShellFailure;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;

/**
 * An additional session, for commands that connect to other servers or that must notice the loss of their session.
 *
 * <p>Used by the thread that runs commands; the client's event thread calls back. A lost session is not replaced.
 */
public final class OtherSession implements AutoCloseable {
    private final long openedNanos = System.nanoTime();
    private volatile ConnectSettings settings;
    private volatile Connection connection;

    OtherSession(ConnectSettings settings) {
        this.settings = settings;
        this.connection = new Connection(settings, new Events());
    }

    /** Returns the connected client. Waits up to the timeout, and then fails with the reason. */
    public ZooKeeper zooKeeper() throws InterruptedException {
        if (connection.isSlow(settings.connectTimeoutMs())) {
            overTlsIfWanted();
        }
        Connection.Phase phase = connection.awaitSettled(settings.connectTimeoutMs());
        if (phase != Connection.Phase.CONNECTED) {
            throw ShellFailure.noConnection(
                    "No connection to " + settings.servers() + ": " + ServerDiagnosis.of(settings));
        }
        return connection.identifiedZooKeeper();
    }

    private void overTlsIfWanted() throws InterruptedException {
        ConnectSettings known = ServerDiagnosis.settle(settings, ServerDiagnosis.PROBE_TIMEOUT_MS);
        if (known.encryption() != settings.encryption() && known.encryption() == Encryption.TLS) {
            connection.close();
            settings = known;
            connection = new Connection(known, new Events());
        }
    }

    /** Returns a time before the servers created the session. */
    long openedNanos() {
        return openedNanos;
    }

    /** Closes the session, which deletes its ephemerals. */
    @Override
    public void close() {
        try {
            connection.closeQuickly();
        } catch (InterruptedException e) {
            // The server expires the session.
            Thread.currentThread().interrupt();
        }
    }

    private static final class Events implements Connection.Listener {
        @Override
        public void moved(Connection moved, Connection.Phase before, Connection.Phase now) {
            // Commands learn of it from their requests.
        }

        @Override
        public void fired(Connection fired, WatchedEvent event) {
            // Commands set watches with their own watchers.
        }
    }
}
