package io.paddock.server.client;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.config.RequestThrottle;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Dialect;
import io.paddock.server.request.wire.OpCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Limits the number of requests in progress, and handles those that waited too long (ZooKeeper 3.9.5's {@code
 * request_throttle_*} and {@code throttled_op_wait_time}). Reads are answered at once, so only writes count as in
 * progress.
 *
 * <p>Thread-safe.
 */
public final class RequestThrottler {

    private final RequestThrottle settings;
    private final ServerStatistics statistics;

    /** @param statistics counts the delays and refusals */
    public RequestThrottler(RequestThrottle settings, ServerStatistics statistics) {
        this.settings = settings;
        this.statistics = statistics;
    }

    /** Returns whether any limit is set. */
    boolean isEnabled() {
        return settings.isEnabled();
    }

    /** Returns whether requests must wait with this many writes in progress. */
    boolean mustWait(int outstanding) {
        boolean mustWait = settings.isEnabled() && outstanding >= settings.requestsMax();
        if (mustWait) {
            statistics.count(Counter.REQUEST_THROTTLE_WAIT_COUNT);
        }
        return mustWait;
    }

    /** Returns how long to wait before the next check. */
    int waitMs() {
        return settings.stallTimeMs();
    }

    /**
     * Returns whether one of these requests has waited longer than the session timeout, so that its client no longer
     * waits for a reply.
     */
    boolean isAnyStale(List<PendingRequest> waited, int sessionTimeoutMs, long nowNanos) {
        if (!settings.isEnabled() || !settings.dropsStale() || !settings.checksStaleLatency()) {
            return false;
        }
        boolean isStale = waited.stream()
                .anyMatch(request ->
                        request.opCode() != OpCode.CLOSE_SESSION && ageMs(request, nowNanos) > sessionTimeoutMs);
        if (isStale) {
            dropped(waited.size());
        }
        return isStale;
    }

    /**
     * Returns the requests that are executed although their client has disconnected. The end of a session always is.
     */
    List<PendingRequest> outliving(List<PendingRequest> waited) {
        if (!settings.checksStaleConnection()) {
            return List.copyOf(waited);
        }
        if (!settings.dropsStale()) {
            waited.forEach(request -> statistics.count(Counter.STALE_REQUESTS));
            return List.copyOf(waited);
        }
        List<PendingRequest> left = waited.stream()
                .filter(request -> request.opCode() == OpCode.CLOSE_SESSION)
                .toList();
        dropped(waited.size() - left.size());
        return left;
    }

    private void dropped(int count) {
        for (int i = 0; i < count; i++) {
            statistics.count(Counter.STALE_REQUESTS_DROPPED);
        }
    }

    /** Returns the requests, with refusals in place of those that have waited too long. */
    List<PendingRequest> throttled(List<PendingRequest> arrived, Dialect dialect) {
        if (!isEnabled()) {
            return arrived;
        }
        List<PendingRequest> requests = new ArrayList<>(arrived.size());
        long now = System.nanoTime();
        for (PendingRequest request : arrived) {
            Call call = callOf(request, dialect, now);
            requests.add(call.equals(request.call()) ? request : request.withCall(call));
        }
        return requests;
    }

    /** Returns the call of a request, or a refusal if the request has waited too long and its client can retry it. */
    Call callOf(PendingRequest request, Dialect dialect, long nowNanos) {
        statistics.measured(Timing.REQUEST_THROTTLE_QUEUE_TIME, Math.max(0, ageMs(request, nowNanos)));
        boolean isThrottled = settings.operationWaitMs() > 0
                && dialect.knowsThrottledOp()
                && isThrottlable(request.opCode())
                && ageMs(request, nowNanos) > settings.operationWaitMs();
        if (!isThrottled) {
            return request.call();
        }
        statistics.count(Counter.THROTTLED_OPS);
        return new Call.Refused(ErrorCode.THROTTLED_OP, false);
    }

    private static boolean isThrottlable(OpCode code) {
        return code != OpCode.PING
                && code != OpCode.AUTH
                && code != OpCode.CLOSE_SESSION
                && code != OpCode.CREATE_SESSION;
    }

    private static long ageMs(PendingRequest request, long nowNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - request.receivedNanos());
    }
}
