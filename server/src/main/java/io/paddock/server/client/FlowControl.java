package io.paddock.server.client;

import io.netty.channel.Channel;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.Flood;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.server.security.rules.Tenant;
import java.util.List;

/** Decides when a connection reads from its socket, and when it pauses. Owned by the event loop of the connection. */
final class FlowControl {
    /** The steps in which a connection reports its memory. */
    static final int SHARE_STEP_BYTES = 16 << 10;

    private static final int RETRY_MS = 5;
    private static final int PAUSES_PER_TIMEOUT = 6;
    /** Clients wait only briefly for the reply when they close their session. */
    private static final int DELAY_MS_MAX = 1_000;

    /** While no requests are taken, this much is still read, so that the server notices pings. */
    private static final int UNREAD_BYTES_MAX = 64 << 10;

    /** The same for a client that is limited, or slow to read. Its session's clock runs, so its pings matter more. */
    private static final int UNREAD_BYTES_OF_SLOW_CLIENT_MAX = 1 << 20;

    private static final int BACKLOG_BYTES_MAX = 16 << 20;

    private final ClientGate gate;
    private final RequestPipeline pipeline;
    private final ConnectionTasks tasks;
    private final Channel channel;
    private final Runnable afterPause;
    private final Backlog backlog = new Backlog(System.nanoTime());

    private double owedMs;
    private boolean isPaused;
    private boolean isLimited;
    private boolean isReading = true;

    /** @param afterPause runs when the time of a pause is over, which lasts until it calls {@link #resume} */
    FlowControl(ClientGate gate, RequestPipeline pipeline, ConnectionTasks tasks, Runnable afterPause) {
        this.gate = gate;
        this.pipeline = pipeline;
        this.tasks = tasks;
        this.channel = tasks.context().channel();
        this.afterPause = afterPause;
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Returns whether the client has as many unanswered requests as it may have. */
    boolean isQueueFull() {
        return gate.limits().isQueueFull(pipeline.waiting(), pipeline.waitingBytes())
                || (pipeline.unreservedBytes() >= SHARE_STEP_BYTES
                        && gate.budget().isCrowded());
    }

    /** Pauses, and returns true, if the request throttle admits no more requests. */
    boolean pauseIfThrottled() {
        RequestThrottler throttler = gate.traffic().throttler();
        boolean mustWait = throttler.mustWait(gate.path().outstandingWrites());
        if (mustWait) {
            pause(throttler.waitMs());
        }
        return mustWait;
    }

    /**
     * Like ZooKeeper 3.9.5, reads a client without waiting requests regardless of how much the others have in progress.
     */
    void pauseIfServerIsFull() {
        if (pipeline.waiting() > 0
                && gate.path().outstandingWrites() > gate.limits().outstandingMax()) {
            pause(RETRY_MS);
        }
    }

    /** Returns whether the store is so far behind that writes cause pauses. */
    boolean delaysWrites() {
        return delayMsPerByte() > 0;
    }

    /** A limited client has its rate already. Its pauses are no signs of life, so more of them would end its session. */
    private double delayMsPerByte() {
        return isLimited ? 0 : gate.path().delayMsPerByte();
    }

    /** Pauses after these requests if the store is behind, but never so long that the client misses its pings. */
    void pauseAfter(List<PendingRequest> taken) {
        // A write that was just taken still waits, so mere reads need not ask the store.
        double msPerByte = pipeline.waiting() == 0 ? 0 : delayMsPerByte();
        if (msPerByte == 0) {
            return;
        }
        long bytes = taken.stream()
                .filter(request -> request.call() instanceof Call.Write)
                .mapToLong(PendingRequest::bytes)
                .sum();
        owedMs += bytes * msPerByte;
        long pauseMs = Math.min((long) owedMs, Math.min(DELAY_MS_MAX, pipeline.timeoutMs() / PAUSES_PER_TIMEOUT));
        if (pauseMs > 0) {
            owedMs = 0;
            gate.statistics().count(Counter.WRITERS_DELAYED);
            noteFlood(Flood.Cause.WRITES, System.nanoTime());
            pause(pauseMs);
        }
    }

    /** Notes that a turn has ended before the client's requests were answered. A limit causes that by itself. */
    void noteBacklog() {
        long nowNanos = System.nanoTime();
        if (!isLimited && backlog.note(nowNanos)) {
            noteFlood(Flood.Cause.REQUESTS, nowNanos);
        }
    }

    private void noteFlood(Flood.Cause cause, long nowNanos) {
        AccessRules rules = gate.access().rules().current().rules();
        String tenant = pipeline.identities().stream()
                .flatMap(identity -> rules.tenantOf(identity).stream())
                .map(Tenant::name)
                .findFirst()
                .orElse("");
        gate.statistics().floods().note(new Flood(cause, tenant), nowNanos);
    }

    /** Pauses, unless the connection is paused already. */
    void pause(long pauseMs) {
        if (!isPaused) {
            isPaused = true;
            tasks.later(pauseMs, afterPause);
        }
    }

    /** Ends the pause. Returns false if another one begins at once. */
    boolean resume() {
        isPaused = false;
        pauseIfServerIsFull();
        return !isPaused;
    }

    /** Sets whether a limit slows the session. Its socket is then read during pauses, so that old bytes do not count as signs of life. */
    void setLimited(boolean limited) {
        isLimited = limited;
    }

    boolean isLimited() {
        return isLimited;
    }

    /** Returns whether a limited client has sent more than this server keeps for it. */
    boolean isOverrun(RequestFrames frames) {
        if (isPaused && gate.budget().isCrowded()) {
            return frames.bytes() > SHARE_STEP_BYTES;
        }
        return frames.bytes() - gate.limits().frameBytesMax() > BACKLOG_BYTES_MAX;
    }

    /** Returns whether the server reads the socket. */
    boolean isReading() {
        return isReading;
    }

    /** Starts or stops reading. */
    void adjustReading(RequestFrames frames, RequestMemory memory) {
        boolean readsAhead = isLimited && isPaused;
        boolean isHeldBack = memory.isAwaited()
                || (!readsAhead && (isPaused || (gate.budget().isCrowded() && frames.hasFrame())));
        boolean isSlow = isLimited || !channel.isWritable();
        int unreadMax = isSlow && !gate.budget().isCrowded() ? UNREAD_BYTES_OF_SLOW_CLIENT_MAX : UNREAD_BYTES_MAX;
        boolean isLongArriving = memory.isHeld() && !frames.hasFrame();
        boolean mayRead = !isHeldBack && (readsAhead || isLongArriving || frames.bytes() < unreadMax);
        if (mayRead != isReading) {
            isReading = mayRead;
            channel.config().setAutoRead(mayRead);
        }
    }
}
