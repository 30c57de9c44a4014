package io.paddock.server.client;

import io.paddock.acl.Identity;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.ensemble.protocol.BarSession;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.server.security.rules.Denials;
import io.paddock.server.security.rules.RuleBook;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Applies the access rules to one connection: to its requests and events, and to its right to stay. Owned by its event
 * loop, except for {@link #mayHear}, {@link #renewed} and {@link #deniedByAcl}.
 */
final class GrantCheck {
    /** A client that resumes a session has this long to log in, or its session timeout if that is shorter. */
    static final int LOGIN_MS = 10_000;

    private final AccessControl control;
    private final UngrantedClients ungranted;
    private final RequestPipeline pipeline;
    private final ConnectionTasks tasks;
    private final ClientRefusals refusals;
    private final Consumer<PendingRequest> arrivals;
    private final WithheldWatches withheld;

    private volatile Known known;
    private volatile Known reviewed;

    /** All requests since then have met the rules of {@link #reviewed}. */
    private volatile long reviewedNanos = System.nanoTime();

    /** An ephemeral of the session that the client could neither create nor delete. */
    private Optional<String> lostEphemeral = Optional.empty();

    private boolean isLoggedOut;
    private long waitBeganNanos;
    private boolean isScheduled;
    private boolean hasAsked;
    private boolean isDismissed;
    private Session session = Session.NONE;

    /** The access for a version of the rules and a number of identities, which only grows. */
    private record Known(AccessControl.Version version, int identities, ClientAccess access) {}

    private enum Session {
        /** The ensemble has none for this connection, or its client has closed it. */
        NONE,
        /** This connection has created it, and has had no grant since. */
        UNUSED,
        /** It may have ephemerals or watches. */
        IN_USE,
        /**
         * ZooKeeper has created it, so its password is no secret, and this connection has not shown that it is the owner's.
         * Its requests must not end the session. If it lingers, the server bars the session, unless the owner logs in there.
         */
        UNPROVEN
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
        this.known = new Known(control.current(), -1, ClientAccess.UNRESTRICTED);
        this.reviewed = known;
    }

    @SuppressWarnings("ReferenceEquality") // each change of the rules replaces the version
    private Known known() {
        Known last = known;
        AccessControl.Version version = control.current();
        List<Identity> presented = pipeline.presented();
        if (last.version() != version || last.identities() != presented.size()) {
            last = new Known(version, presented.size(), control.of(presented));
            known = last;
        }
        return last;
    }

    /** Called when the handshake has asked the ensemble for a session. */
    void asked(boolean isNew) {
        if (isNew) {
            session = known().access().isStranger() ? Session.UNUSED : Session.IN_USE;
        } else {
            session = pipeline.inheritedTimeoutMs(pipeline.sessionId()).isPresent() ? Session.UNPROVEN : Session.IN_USE;
        }
    }

    /** Follows the start of the session, a login, and new rules. */
    @SuppressWarnings("ReferenceEquality") // known() keeps the object while nothing changes
    void review() {
        Known now = known();
        if (now == reviewed) {
            return;
        }
        ClientAccess access = now.access();
        boolean wasLacking = isLacking() && reviewed.access().isEnforced() == access.isEnforced();
        boolean wasServed = hasAsked && session == Session.IN_USE && lostEphemeral.isEmpty() && !isLoggedOut;
        boolean hasNewRules = now.version() != reviewed.version();
        if (!access.grantsTheSameAs(reviewed.access())) {
            withheld.release(access, watches -> arrivals.accept(restoring(watches)));
            lostEphemeral = access.isEnforced() && session != Session.NONE
                    ? pipeline.findEphemeral(path -> !UngrantedClients.mayOwn(access, path))
                    : Optional.empty();
        }
        if (hasNewRules) {
            reviewedNanos = System.nanoTime();
        }
        reviewed = now;
        pipeline.acceptWith(control::accepted);
        isLoggedOut = control.isLoggedOut(pipeline.presented());
        if (wasServed && hasNewRules && (lostEphemeral.isPresent() || isLoggedOut)) {
            withdraw();
            return;
        }
        if (session != Session.NONE && !isLacking()) {
            session = Session.IN_USE;
            ungranted.granted(pipeline.sessionId());
        }
        if (isLacking() && !wasLacking) {
            waitBeganNanos = System.nanoTime();
        }
        if (isLacking() || !withheld.isEmpty()) {
            checkIn(loginMs());
        }
    }

    /** A client that keeps another grant could otherwise keep a lock that it cannot release. */
    private boolean isLacking() {
        return reviewed.access().isStranger() || lostEphemeral.isPresent();
    }

    private PendingRequest restoring(Call.SetWatches watches) {
        return new PendingRequest(pipeline, 0, OpCode.AUTH, watches, pipeline.identities(), 0);
    }

    /** Returns a request of the client, or its replacement. */
    Call applyTo(OpCode code, Call call) {
        review();
        hasAsked |= code != OpCode.AUTH && code != OpCode.SASL && call.kind() != Call.Kind.SET_WATCHES;
        ClientAccess access = reviewed.access();
        if (access.isUnrestricted()) {
            return call;
        }
        // An ephemeral of another client would make the owner look like a stranger.
        boolean isOfSession = code == OpCode.CLOSE_SESSION
                || call.kind() == Call.Kind.GET_EPHEMERALS
                || (call.kind() == Call.Kind.WRITE && lostEphemeral.isPresent());
        if (isOfSession && session == Session.UNPROVEN && access.isEnforced()) {
            return new Call.Refused(ErrorCode.NO_AUTH, code == OpCode.CLOSE_SESSION);
        }
        if (code == OpCode.CLOSE_SESSION) {
            session = Session.NONE;
        }
        return call instanceof Call.SetWatches watches ? restore(watches) : new RequestGrants(access).applyTo(call);
    }

    private Call restore(Call.SetWatches watches) {
        Optional<Call> now = withheld.take(watches, reviewed.access());
        if (now.isEmpty()) {
            // No client would notice that its watches were not restored.
            refusals.refuse(Refusal.MEMORY);
        } else if (!withheld.isEmpty()) {
            checkIn(loginMs());
        }
        return now.orElse(new Call.Ping());
    }

    /** Returns a read, or its replacement if the rules have changed while it has waited. */
    @SuppressWarnings("ReferenceEquality") // each change of the rules replaces the version
    PendingRequest renewed(PendingRequest read) {
        if ((control.current() == reviewed.version() && read.receivedNanos() - reviewedNanos > 0)
                || !known().access().isEnforced()) {
            return read;
        }
        Call call = new RequestGrants(known().access()).applyTo(read.call());
        return call == read.call() ? read : read.withCall(call);
    }

    /** Returns whether the client may get the event of one of its watches, whose grant may have been withdrawn. */
    boolean mayHear(Change change) {
        ClientAccess access = known().access();
        if (access.isUnrestricted()) {
            return true;
        }
        return change.kind() == Change.Kind.CHILDREN_CHANGED
                ? access.permitsChildrenOf(change.path())
                : access.permitsStatOf(change.path());
    }

    /** Adds a request that an ACL has denied to the report. */
    void deniedByAcl(Call call) {
        new RequestGrants(known().access()).reportAclDenial(call);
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
        boolean mayBeLoggingIn = session != Session.UNUSED && !hasAsked;
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitBeganNanos);
        long leftMs = (mayBeLoggingIn ? pipeline.timeoutMs() : loginMs()) - waitedMs;
        if (isLacking() && leftMs > 0) {
            checkIn(Math.min(leftMs, loginMs()));
            return;
        }
        withheld.report(reviewed.access());
        if (reviewed.access().permitsAnything() && lostEphemeral.isEmpty()) {
            return;
        }
        // A new session holds nothing, so a person may take time to type a password.
        long typingMs = control.loginTime().toMillis() - waitedMs;
        if (session == Session.UNUSED && typingMs > 0) {
            checkIn(typingMs);
        } else {
            dismiss();
        }
    }

    /** A handshake shows no identity, and renews the session. So all servers must reject it before its client gets there. */
    private void withdraw() {
        if (control.stored().equals(RuleBook.EMPTY)) {
            // Each server follows its own file, and another one may still admit the client.
            ungranted.bar(bar(), UngrantedClients.nowMs());
        } else {
            ungranted.barEverywhere(bar());
        }
        close();
    }

    /**
     * A session in use is left to expire. So its client learns of the trouble before it loses a lock, and keeps the session
     * if corrected rules admit it in time.
     */
    private void dismiss() {
        if (session == Session.IN_USE && isLoggedOut) {
            ungranted.barEverywhere(bar());
        } else if (session == Session.IN_USE) {
            ungranted.bar(bar(), UngrantedClients.nowMs());
        }
        close();
    }

    private void close() {
        isDismissed = true;
        refusals.refuse(Refusal.NO_GRANT, Denials.nameOf(pipeline.presented()));
    }

    private BarSession bar() {
        return new BarSession(
                pipeline.sessionId(), pipeline.timeoutMs(), lostEphemeral.orElse(""), pipeline.presented());
    }

    /** Called before this server sends the client to another one, where it may still log in. */
    void sentAway() {
        session = session == Session.UNUSED ? Session.IN_USE : session;
    }

    /** Called when the connection has ended. */
    void closed() {
        withheld.close();
        ClientAccess access = known().access();
        boolean isLacking = access.isStranger()
                || lostEphemeral
                        .filter(path -> !UngrantedClients.mayOwn(access, path))
                        .isPresent();
        if (session == Session.NONE || !isLacking || !access.isEnforced()) {
            return;
        }
        if (session == Session.UNUSED) {
            pipeline.expireSession();
        } else if (hasLingered()) {
            ungranted.bar(bar(), UngrantedClients.nowMs());
        } else {
            return;
        }
        if (!isDismissed) {
            refusals.log(Refusal.NO_GRANT, Refusal.NO_GRANT.text(Denials.nameOf(pipeline.presented())));
        }
    }

    /**
     * A handshake that has not completed gave no chance to log in. The owner of an ephemeral has had a grant, so it counts
     * only once it has logged in or sent a request.
     */
    private boolean hasLingered() {
        boolean hasShownItself =
                hasAsked || !ClientName.usersOf(pipeline.presented()).isEmpty();
        return pipeline.timeoutMs() > 0
                && (hasShownItself || !pipeline.hasEphemerals(pipeline.sessionId()))
                && ungranted.hasLingered(pipeline.sessionId(), pipeline.timeoutMs(), UngrantedClients.nowMs());
    }
}
