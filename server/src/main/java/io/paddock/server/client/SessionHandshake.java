package io.paddock.server.client;

import io.netty.buffer.ByteBuf;
import io.paddock.command.Command;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.ensemble.lease.LeaseRule;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.Timing;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Dialect;
import io.paddock.server.request.wire.Handshake;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A client's first frame, up to the moment when its session is being made or found.
 *
 * <p>A client that has lost its server comes to the next one at once. That server may not know yet who leads, nor the last change that the client
 * saw. It finds out within moments, so the client waits that long: if it were refused, it would try the others and then pause.
 *
 * <p>Owned by the connection's event loop.
 */
final class SessionHandshake {

    /** How long a client waits until this server has renewed its lease. */
    private static final long WAIT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClientGate gate;
    private final RequestPipeline pipeline;
    private final Handshake hello;
    private final boolean isFramingOffered;
    private final long beganNanos = System.nanoTime();
    private boolean isCounted;
    private boolean isCatchingUp;
    private boolean isCaughtUp;
    /** When the client last waited for a leader or a lease. That time does not count as lag. */
    private long unservedNanos = beganNanos;

    private String refusal = "";
    private Optional<Refusal> cause = Optional.empty();

    /** The result of a handshake. */
    enum Outcome {
        /** This server is not ready. The caller must try again soon. */
        NOT_YET,
        /** The session is being created or resumed. */
        ASKED,
        /** There is a session that exists on this connection only. */
        OPEN,
        /** The connection closes. */
        REFUSED
    }

    /**
     * Decodes the first frame.
     *
     * @throws IOException if it is not a handshake
     */
    SessionHandshake(ClientGate gate, RequestPipeline pipeline, Dialect dialect, ByteBuf frame) throws IOException {
        this.gate = gate;
        this.pipeline = pipeline;
        this.hello = Handshake.read(frame);
        this.isFramingOffered = dialect.accept(hello);
    }

    /** Returns why the connection closes. */
    String refusal() {
        return refusal;
    }

    /** Returns the cause, if operators should know it. */
    Optional<Refusal> cause() {
        return cause;
    }

    /**
     * Continues as far as this server is ready.
     *
     * @param retry calls this method again; it runs when there is no reason to wait any longer
     */
    Outcome proceed(Runnable retry) {
        if (!isFramingOffered) {
            return refuse(hello.framing() == Handshake.Framing.LONG_XIDS ? Refusal.LONG_XIDS : Refusal.KEEPER_FRAMING);
        }
        boolean isReadOnly = gate.isReadOnly();
        if (!gate.isServing() && !isReadOnly) {
            unservedNanos = System.nanoTime();
            return awaitLeader();
        }
        int timeoutMs = gate.limits().timeoutMs(hello.timeoutMs());
        if (!isReadOnly && gate.lease().standing(timeoutMs) != LeaseRule.Standing.SERVED) {
            unservedNanos = System.nanoTime();
            return mayWait() ? Outcome.NOT_YET : refuse(LeaseCheck.LAPSED);
        }
        if (!isCounted && !isAdmitted()) {
            return refuse(Refusal.CONNECTION_RATE);
        }
        if (isReadOnly && !hello.mayReadOnly()) {
            return refuse(Refusal.READ_ONLY);
        }
        Optional<ClientName> blocked = gate.activeLimits().blockOf(hello.sessionId());
        if (blocked.isPresent() && pipeline.hasEphemerals(hello.sessionId())) {
            return refuse(Refusal.BLOCKED, blocked.get().text());
        }
        if (gate.ungranted().isBarred(hello.sessionId(), UngrantedClients.nowMs())
                && pipeline.isAlive(hello.sessionId())) {
            return refuse(Refusal.NO_GRANT, "its session 0x" + Long.toHexString(hello.sessionId()));
        }
        // This check comes before the session moves, so a refused client keeps its old connection.
        if (hello.lastZxidSeen() > gate.path().zxid()) {
            return catchUp(isReadOnly, retry);
        }
        if (isNew() && !isReadOnly && !pipeline.mayOpenSession()) {
            gate.statistics().count(Counter.CONNECTION_REJECTED);
            return refuse(Refusal.SESSIONS);
        }
        if (gate.skipsAcl()) {
            pipeline.addIdentity(AccessPolicy.UNCHECKED);
        }
        return isReadOnly ? openReadOnly(timeoutMs) : ask(timeoutMs);
    }

    private Outcome awaitLeader() {
        if (gate.servesSoon()) {
            return Outcome.NOT_YET;
        }
        gate.statistics().count(Counter.CNXN_CLOSED_WITHOUT_ZK_SERVER_RUNNING);
        return refuse("this server has no leader");
    }

    private boolean mayWait() {
        return System.nanoTime() - beganNanos < WAIT_TIMEOUT_NANOS;
    }

    private boolean isAdmitted() {
        isCounted = true;
        if (!gate.traffic().tokens().take(isNew(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))) {
            gate.statistics().count(Counter.CONNECTION_REJECTED);
            return false;
        }
        gate.statistics().count(Counter.CONNECTION_REQUEST_COUNT);
        gate.statistics()
                .measured(
                        Timing.CONNECTION_TOKEN_DEFICIT, gate.traffic().tokens().deficit());
        return true;
    }

    boolean isNew() {
        return hello.sessionId() == 0;
    }

    /**
     * Applies everything that is committed. This includes what the client has seen, unless the client comes from
     * another ensemble.
     */
    private Outcome catchUp(boolean isReadOnly, Runnable retry) {
        boolean isLagging = System.nanoTime() - unservedNanos > TimeUnit.MILLISECONDS.toNanos(gate.catchUpMs());
        if (isReadOnly || isCaughtUp || (isCatchingUp && isLagging)) {
            return refuse(Refusal.AHEAD, hello.lastZxidSeen(), gate.path().zxid());
        }
        if (!isCatchingUp) {
            isCatchingUp = true;
            pipeline.catchUp(() -> {
                isCaughtUp = true;
                retry.run();
            });
        }
        return Outcome.NOT_YET;
    }

    private Outcome ask(int timeoutMs) {
        Command command = isNew()
                ? new Command.CreateSession(SessionPasswords.next(), timeoutMs)
                : new Command.AttachSession(hello.password(), resumedTimeoutMs(timeoutMs));
        if (!isNew()) {
            gate.statistics().count(Counter.CONNECTION_REVALIDATE_COUNT);
        }
        PendingRequest request = new PendingRequest(
                pipeline, 0, OpCode.CREATE_SESSION, new Call.Write(command), pipeline.identities(), 0);
        pipeline.connect(
                request, isNew() ? gate.nextSessionId() : hello.sessionId(), hello.hasReadOnly(), hello.lastZxidSeen());
        return Outcome.ASKED;
    }

    /** Another tenant can resume a session of ZooKeeper, and must not make it expire sooner. */
    private int resumedTimeoutMs(int askedMs) {
        return gate.access().rules().isOn()
                ? Math.max(
                        askedMs, pipeline.inheritedTimeoutMs(hello.sessionId()).orElse(0))
                : askedMs;
    }

    /**
     * Serves a session of the ensemble too, even if this server does not know it: it may have been created after this
     * server lost the others. The ensemble decides later whether the session is still alive.
     *
     * <p>The owner of an ephemeral stays disconnected, or it would trust a lock that is about to expire. This server knows
     * each ephemeral that the client has seen. So does a client whose ephemeral waits for the quorum: its lock would give up
     * at NotReadOnly, and nobody would delete the znode.
     */
    private Outcome openReadOnly(int timeoutMs) {
        if (!isNew() && (pipeline.hasEphemerals(hello.sessionId()) || pipeline.awaitsEphemeral(hello.sessionId()))) {
            return refuse("a read-only server cannot keep the ephemerals of this session");
        }
        long session = isNew() ? gate.nextSessionId() : hello.sessionId();
        Bytes password = isNew() ? SessionPasswords.next() : hello.password();
        pipeline.openReadOnly(session, password, timeoutMs, hello.hasReadOnly());
        return Outcome.OPEN;
    }

    /** Counts a client without TLS. */
    void countPlain(boolean isSecure, SocketAddress client) {
        if (!isSecure) {
            boolean isLocal = client instanceof InetSocketAddress inet
                    && inet.getAddress().isLoopbackAddress();
            gate.statistics().count(isLocal ? Counter.NON_MTLS_LOCAL_CONN_COUNT : Counter.NON_MTLS_REMOTE_CONN_COUNT);
        }
    }

    private Outcome refuse(Refusal why, Object... values) {
        cause = Optional.of(why);
        return refuse(why.text(values));
    }

    private Outcome refuse(String reason) {
        refusal = reason;
        return Outcome.REFUSED;
    }
}
