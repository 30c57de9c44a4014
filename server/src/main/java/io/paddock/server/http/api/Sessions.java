package io.paddock.server.http.api;

import io.paddock.server.client.ClientOrigin;
import io.paddock.server.client.LocalPort;
import io.paddock.server.http.api.LocalClient.SessionRequest;
import io.paddock.tree.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The sessions of the callers. Each caller has one that is closed after some unused seconds, and any number of leases.
 * Thread-safe.
 */
final class Sessions {

    private static final int TIMEOUT_MS = 30_000;
    private static final Bytes NO_PASSWORD = Bytes.of(new byte[16]);
    static final SessionRequest NEW = new SessionRequest(0, NO_PASSWORD, TIMEOUT_MS, true);

    private final LocalPort port;
    private final Map<Key, Session> sessions = new ConcurrentHashMap<>();

    /**
     * The requests that share a session.
     *
     * @param lease the lease to which they refer, if any
     */
    record Key(Caller caller, Optional<Lease> lease) {}

    /**
     * A session that may not be open yet.
     *
     * @param queueing lets one call at a time look for the session's place in the queue of a lock, and then change it
     */
    record Session(Key key, LocalClient client, Lock queueing) {
        Session(Key key, LocalClient client) {
            this(key, client, new ReentrantLock(true));
        }
    }

    Sessions(LocalPort port) {
        this.port = port;
    }

    /** Returns the session of a caller, or resumes that of a lease. */
    Session of(Key key) {
        Session known = sessions.get(key);
        return known != null ? known : openOnce(key);
    }

    /** A session that ends at once removes itself, so this holds no lock of the map. */
    private synchronized Session openOnce(Key key) {
        Session known = sessions.get(key);
        return known != null ? known : open(key);
    }

    private Session open(Key key) {
        SessionRequest request = key.lease()
                .map(lease -> new SessionRequest(lease.session(), lease.password(), lease.timeoutMs(), false))
                .orElse(NEW);
        return keepUntilEnded(new Session(key, connect(key.caller(), request)));
    }

    private Session keepUntilEnded(Session session) {
        sessions.put(session.key(), session);
        session.client().whenEnded(() -> sessions.remove(session.key(), session));
        return session;
    }

    /** Returns a session in place of one that has ended. */
    Session replace(Session ended) {
        sessions.remove(ended.key(), ended);
        return of(ended.key());
    }

    /** Connects a client with a new session for a lease. */
    LocalClient connectForLease(Caller caller, int timeoutMs) {
        return connect(caller, new SessionRequest(0, NO_PASSWORD, timeoutMs, false));
    }

    /** Keeps the client of a new lease for its next requests. */
    void keep(Key key, LocalClient client) {
        keepUntilEnded(new Session(key, client));
    }

    private LocalClient connect(Caller caller, SessionRequest request) {
        ClientOrigin origin =
                request.endsIdle() ? caller.origin() : caller.origin().forLease();
        return LocalClient.connect(port, origin, request, caller.credentials());
    }
}
