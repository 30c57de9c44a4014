package io.paddock.server.client;

import io.paddock.outcome.Change;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.server.security.rules.Denials;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Applies the access rules to one connection: to its requests and events, and to its right to stay. Owned by its event
 * loop, except for {@link #mayHear}.
 */
final class GrantCheck {
    /** A client has this long to log in, or its session timeout if that is shorter. */
    static final int LOGIN_MS = 10_000;

    private final AccessControl control;
    private final UngrantedClients ungranted;
    private final RequestPipeline pipeline;
    private final ConnectionTasks tasks;
    private final ClientRefusals refusals;
    private final Consumer<PendingRequest> arrivals;
    private final WithheldWatches withheld;
    private volatile Known known = new Known(-1, 0, ClientAccess.UNRESTRICTED);
    private ClientAccess reviewed = ClientAccess.UNRESTRICTED;
    private long waitBeganNanos;
    private boolean isScheduled;
    private boolean hasAsked;
    private boolean isDismissed;
    private Session session = Session.NONE;

    /** The access for a version of the rules and a number of identities, which only grows. */
    private record Known(long version, int identities, ClientAccess access) {}

    private enum Session {
        /** The ensemble has none for this connection, or its client has closed it. */
        NONE,
        /** This connection has created it, and has had no grant since. */
        UNUSED,
        /** It may have ephemerals or watches. */
        IN_USE
    }

    /** @param arrivals takes a request that comes before the client's next one */
    GrantCheck(
            ClientGate gate,
            RequestPipeline pipeline,
            ConnectionTasks tasks,
            ClientRefusals refusals,
            Consumer<PendingRequest> arrivals) {
        this.control = gate.access().rules();
        this.ungranted = gate.ungranted();
        this.pipeline = pipeline;
        this.tasks = tasks;
        this.refusals = refusals;
        this.arrivals = arrivals;
        this.withheld = new WithheldWatches(ungranted);
    }

    private ClientAccess access() {
        Known last = known;
        long version = control.versionNumber();
        int identities = pipeline.identities().size();
        if (last.version() != version || last.identities() != identities) {
            last = new Known(version, identities, control.of(pipeline.identities()));
            known = last;
        }
        return last.access();
    }

    /** Called when the handshake has asked the ensemble for a session. */
    void asked(boolean isNew) {
        session = isNew && access().isStranger() ? Session.UNUSED : Session.IN_USE;
    }

    /** Follows the start of the session, a login, and new rules. */
    void review() {
        ClientAccess access = access();
        if (access == reviewed) {
            return;
        }
        boolean wasStranger = reviewed.isStranger() && reviewed.isEnforced() == access.isEnforced();
        if (!withheld.isEmpty() && !access.grantsTheSameAs(reviewed)) {
            withheld.release(access, watches -> arrivals.accept(restoring(watches)));
        }
        reviewed = access;
        if (session != Session.NONE && !access.isStranger()) {
            session = Session.IN_USE;
            ungranted.granted(pipeline.sessionId());
        }
        if (access.isStranger() && !wasStranger) {
            waitBeganNanos = System.nanoTime();
        }
        if (access.isStranger() || !withheld.isEmpty()) {
            checkIn(loginMs());
        }
    }

    private PendingRequest restoring(Call.SetWatches watches) {
        return new PendingRequest(pipeline, 0, OpCode.AUTH, watches, pipeline.identities(), 0);
    }

    /** Returns a request of the client, or its replacement. */
    Call applyTo(OpCode code, Call call) {
        review();
        if (reviewed.isUnrestricted()) {
            return call;
        }
        hasAsked |= code != OpCode.AUTH && code != OpCode.SASL;
        if (code == OpCode.CLOSE_SESSION) {
            session = Session.NONE;
        }
        return call instanceof Call.SetWatches watches ? restore(watches) : new RequestGrants(reviewed).applyTo(call);
    }

    private Call restore(Call.SetWatches watches) {
        Optional<Call> now = withheld.take(watches, reviewed);
        if (now.isEmpty()) {
            // No client would notice that its watches were not restored.
            refusals.refuse(Refusal.MEMORY);
        } else if (!withheld.isEmpty()) {
            checkIn(loginMs());
        }
        return now.orElse(new Call.Ping());
    }

    /** Returns whether the client may get the event of one of its watches, whose grant may have been withdrawn. */
    boolean mayHear(Change change) {
        ClientAccess access = access();
        return change.kind() == Change.Kind.CHILDREN_CHANGED
                ? access.permitsChildrenOf(change.path())
                : access.permitsStatOf(change.path());
    }

    /** Keeps one-shot watches whose event the client has not got, so that a slip in the file does not lose them. */
    void withhold(Call.SetWatches watches) {
        review();
        if (restore(watches) instanceof Call.SetWatches granted) {
            arrivals.accept(restoring(granted));
        }
    }

    private int loginMs() {
        return Math.min(LOGIN_MS, pipeline.timeoutMs());
    }

    private void checkIn(long delayMs) {
        if (!isScheduled) {
            isScheduled = true;
            tasks.whileOpen(delayMs, this::check);
        }
    }

    private void check() {
        review();
        isScheduled = false;
        // A client that waits for Kerberos sends nothing else, and must not lose its session sooner than it would
        // anyway.
        boolean mayBeLoggingIn = session == Session.IN_USE && !hasAsked;
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitBeganNanos);
        long leftMs = (mayBeLoggingIn ? pipeline.timeoutMs() : loginMs()) - waitedMs;
        if (reviewed.isStranger() && leftMs > 0) {
            checkIn(Math.min(leftMs, loginMs()));
            return;
        }
        withheld.report(reviewed);
        if (!reviewed.permitsAnything()) {
            dismiss();
        }
    }

    /**
     * A session in use is left to expire. So its client learns of the trouble before it loses a lock, and keeps the session
     * if another server or a corrected file admits it in time.
     */
    private void dismiss() {
        isDismissed = true;
        if (session == Session.IN_USE) {
            ungranted.bar(pipeline.sessionId(), pipeline.timeoutMs(), UngrantedClients.nowMs());
        }
        refusals.refuse(Refusal.NO_GRANT, Denials.nameOf(pipeline.identities()));
    }

    /** Called before this server sends the client to another one, where it may still log in. */
    void sentAway() {
        session = session == Session.UNUSED ? Session.IN_USE : session;
    }

    /** Called when the connection has ended. */
    void closed() {
        withheld.close();
        if (session == Session.NONE || !access().isStranger() || !access().isEnforced()) {
            return;
        }
        if (session == Session.UNUSED) {
            pipeline.expireSession();
        } else if (hasLingered()) {
            ungranted.bar(pipeline.sessionId(), pipeline.timeoutMs(), UngrantedClients.nowMs());
        } else {
            return;
        }
        if (!isDismissed) {
            refusals.log(Refusal.NO_GRANT, Refusal.NO_GRANT.text(Denials.nameOf(pipeline.identities())));
        }
    }

    /** A handshake that has not completed gave no chance to log in, and the owner of an ephemeral has had a grant. */
    private boolean hasLingered() {
        return pipeline.timeoutMs() > 0
                && !pipeline.hasEphemerals(pipeline.sessionId())
                && ungranted.hasLingered(pipeline.sessionId(), pipeline.timeoutMs(), UngrantedClients.nowMs());
    }
}
