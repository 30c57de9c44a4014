package io.paddock.shell.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.admin.ZooKeeperAdmin;

/**
 * A session with the servers, and its last reported state.
 *
 * <p>Guarded by its lock, which is not held while the listener is called. An expired or closed connection cannot be
 * used again.
 */
final class Connection implements Watcher {
    /** The state of a connection. */
    enum Phase {
        CONNECTING,
        CONNECTED,
        LOST,
        EXPIRED,
        AUTHENTICATION_FAILED,
        CLOSED
    }

    /** Receives every change of the state and every watch event, on the client's event thread. */
    interface Listener {
        void moved(Connection connection, Phase before, Phase now);

        void fired(Connection connection, WatchedEvent event);
    }

    private static final long FIRST_ATTEMPT_MS = 1_000;

    private final Listener listener;
    private final SentCredentials credentials;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private final SizeCheckingClient zooKeeper;
    private final ConnectSettings settings;

    /** A session cannot move to another ensemble, so one check is sufficient. */
    private volatile boolean isIdentified;

    @GuardedBy("lock")
    private Phase phase = Phase.CONNECTING;

    /** Starts to connect, and returns at once. Throws an exception for an invalid connect string. */
    Connection(ConnectSettings settings, Listener listener) {
        this.listener = listener;
        this.settings = settings;
        this.credentials = new SentCredentials(settings.credentialsToSend());
        try {
            this.zooKeeper = new SizeCheckingClient(settings, this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        credentials.send(zooKeeper);
    }

    ZooKeeperAdmin zooKeeper() {
        return zooKeeper;
    }

    /** Returns the connected client. Fails if the profile is bound to another ensemble than the one that answers. */
    ZooKeeperAdmin identifiedZooKeeper() throws InterruptedException {
        Profile profile = settings.profile();
        if (isIdentified || profile.clusterId().isEmpty() || !profile.owns(settings.servers())) {
            return zooKeeper;
        }
        try {
            if (!Identities.hasId(zooKeeper, profile.clusterId())) {
                throw ShellFailure.refused("The profile " + profile.name() + " is for the ensemble "
                        + profile.clusterId() + ", but " + settings.servers() + " leads to "
                        + Identities.of(zooKeeper, "/").id().orElse("one without an ID")
                        + "; nothing was changed. If that is the right one, correct cluster-id in the profile");
            }
        } catch (KeeperException e) {
            throw KeeperFailures.of(e);
        }
        isIdentified = true;
        return zooKeeper;
    }

    Phase phase() {
        lock.lock();
        try {
            return phase;
        } finally {
            lock.unlock();
        }
    }

    /** Waits while the connection is being established, up to the timeout. Returns the state. */
    Phase awaitSettled(long timeoutMs) throws InterruptedException {
        long leftNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        lock.lockInterruptibly();
        try {
            while ((phase == Phase.CONNECTING || phase == Phase.LOST) && leftNanos > 0) {
                leftNanos = moved.awaitNanos(leftNanos);
            }
            return phase;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether connecting takes longer than usual, so that the servers should be asked for the reason. The
     * client does not report that a server has refused it.
     */
    boolean isSlow(long timeoutMs) throws InterruptedException {
        return awaitSettled(Math.min(timeoutMs, FIRST_ATTEMPT_MS)) == Phase.CONNECTING;
    }

    /** Closes the session. Does not fail: if the server does not answer, it expires the session. */
    void close() throws InterruptedException {
        become(Phase.CLOSED);
        zooKeeper.close();
    }

    /** Like {@link #close}, but the client's threads may end a moment later. */
    void closeQuickly() throws InterruptedException {
        if (phase() == Phase.CONNECTED) {
            become(Phase.CLOSED);
            zooKeeper.closeQuickly();
        } else {
            close();
        }
    }

    /** Called by the client's event thread. */
    @Override
    public void process(WatchedEvent event) {
        if (event.getType() != Event.EventType.None) {
            listener.fired(this, event);
            return;
        }
        switch (event.getState()) {
            case SyncConnected, ConnectedReadOnly -> {
                if (phase() == Phase.LOST) {
                    credentials.renewOperatorSecret(zooKeeper);
                }
                become(Phase.CONNECTED);
            }
            case Disconnected -> {
                credentials.update();
                become(Phase.LOST);
            }
            case Expired -> become(Phase.EXPIRED);
            case AuthFailed -> become(Phase.AUTHENTICATION_FAILED);
            default -> {
                // SaslAuthenticated is an intermediate state, and Closed results from our own call.
            }
        }
    }

    private void become(Phase next) {
        Phase before;
        lock.lock();
        try {
            before = phase;
            boolean isFinal = before == Phase.CLOSED || before == Phase.EXPIRED;
            if (isFinal || before == next || (before == Phase.CONNECTING && next == Phase.LOST)) {
                return;
            }
            phase = next;
            moved.signalAll();
        } finally {
            lock.unlock();
        }
        listener.moved(this, before, next);
    }
}
