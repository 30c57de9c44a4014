package io.paddock.server.client;

import io.paddock.acl.Identity;
import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.client.limit.Pace;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.OpCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Applies the operators' limits to the frames of one connection. Owned by its event loop. */
final class LimitCheck {
    /** Clients ping after a third of their session timeout, and disconnect after two thirds without a reply. */
    private static final int WAITS_IN_A_TIMEOUT = 6;

    /** This part of the session timeout leaves time for one wait and the next ping. */
    private static final double SILENT_SHARE = 0.4;

    /** A client has only a part of its session timeout to connect to each server. */
    private static final int HANDSHAKE_WAIT_MS_MAX = 250;

    private final ClientGate gate;
    private final RequestPipeline pipeline;
    private final FlowControl flow;
    private final ClientRefusals refusals;

    /** The limits and the identities for which {@link #pace} was chosen. */
    private ActiveLimits known = ActiveLimits.NONE;

    private List<Identity> knownIdentities = List.of();
    private Optional<Pace> pace = Optional.empty();

    /** The turn of the next frame, once it was counted. */
    private OptionalLong dueNanos = OptionalLong.empty();

    LimitCheck(ClientGate gate, RequestPipeline pipeline, FlowControl flow, ClientRefusals refusals) {
        this.gate = gate;
        this.pipeline = pipeline;
        this.flow = flow;
        this.refusals = refusals;
    }

    /** Returns whether a limit applies to this connection now. */
    boolean applies() {
        ActiveLimits active = gate.activeLimits();
        if (active.isEmpty()) {
            return false;
        }
        if (active != known || !pipeline.identities().equals(knownIdentities)) {
            known = active;
            knownIdentities = pipeline.identities();
            pace = active.paceOf(pipeline.identities());
        }
        return pace.isPresent();
    }

    /** Returns whether the handshake may be taken, or else pauses. A blocked address may be that of an operator. */
    boolean admitsHandshake() {
        return awaitTurn(0, Math.min(HANDSHAKE_WAIT_MS_MAX, gate.limits().handshakeMs() / WAITS_IN_A_TIMEOUT));
    }

    /** Returns whether a request may be taken, or else pauses or closes the connection. */
    boolean admits(OpCode code, int bytes) {
        ClientLimit limit = pace.orElseThrow().limit();
        boolean isFree = code == OpCode.AUTH || code == OpCode.SASL || code == OpCode.CLOSE_SESSION;
        if (isFree || (code == OpCode.PING && !limit.isBlock())) {
            return true;
        }

        if (!limit.isBlock() && isSilent()) {
            return true;
        }
        // A blocked client waits too, because it may reconnect without a pause.
        if (!awaitTurn(bytes, pipeline.timeoutMs() / WAITS_IN_A_TIMEOUT)) {
            return false;
        }
        if (limit.isBlock()) {
            refusals.refuse(Refusal.BLOCKED, limit.client().text());
        }
        return !limit.isBlock();
    }

    /** kazoo and the C client send no ping while they get replies, so they need the last one before their session expires. */
    private boolean isSilent() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - pipeline.lastHeardNanos())
                > pipeline.timeoutMs() * SILENT_SHARE;
    }

    private boolean awaitTurn(int bytes, int waitMsMax) {
        long nowNanos = System.nanoTime();
        if (dueNanos.isEmpty()) {
            long waitNanos = pace.orElseThrow().reserve(bytes, nowNanos);
            dueNanos = OptionalLong.of(nowNanos + Math.min(waitNanos, TimeUnit.MILLISECONDS.toNanos(waitMsMax)));
        }
        long leftMs = TimeUnit.NANOSECONDS.toMillis(dueNanos.getAsLong() - nowNanos);
        if (leftMs > 0) {
            flow.pause(leftMs);
        }
        return leftMs <= 0;
    }

    /** Called when the admitted frame has arrived completely, so that the next one needs its own turn. */
    void taken() {
        dueNanos = OptionalLong.empty();
    }

    /** Called when the connection has ended. Each resumption would renew a session whose locks a blocked client cannot release. */
    void closed() {
        ActiveLimits active = gate.activeLimits();
        if (pipeline.timeoutMs() > 0 && !active.isEmpty()) {
            active.disconnected(
                    pipeline.sessionId(), pipeline.identities(), () -> pipeline.hasEphemerals(pipeline.sessionId()));
        }
    }
}
