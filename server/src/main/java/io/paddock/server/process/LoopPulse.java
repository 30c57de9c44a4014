package io.paddock.server.process;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Notices that an event loop, or the whole process, has stopped. Owned by one thread, which asks regularly. */
public final class LoopPulse {
    private final List<Watched> loops = new ArrayList<>();
    private final long pauseNanos;
    private OptionalLong askedNanos = OptionalLong.empty();

    private static final class Watched {
        private final Executor loop;
        private final AtomicBoolean hasRun = new AtomicBoolean(true);
        private long askedNanos;

        Watched(Executor loop) {
            this.loop = loop;
        }
    }

    /** Watches these loops, and is asked every {@code periodMs}. */
    public LoopPulse(Iterable<? extends Executor> all, long periodMs) {
        pauseNanos = TimeUnit.MILLISECONDS.toNanos(2 * periodMs);
        all.forEach(loop -> loops.add(new Watched(loop)));
    }

    /**
     * Returns when the latest stop began, for as long as a loop stands. A late call shows that the process was suspended, and its
     * loops may not have read their sockets yet. A stop begins at the call before the one that notices it.
     */
    public OptionalLong stoppedAt(long nowNanos) {
        long beforeNanos = askedNanos.orElse(nowNanos);
        askedNanos = OptionalLong.of(nowNanos);
        OptionalLong stopped =
                nowNanos - beforeNanos > pauseNanos ? OptionalLong.of(beforeNanos) : OptionalLong.empty();
        for (Watched watched : loops) {
            if (watched.hasRun.getAndSet(false)) {
                watched.askedNanos = nowNanos;
                watched.loop.execute(() -> watched.hasRun.set(true));
            } else if (stopped.isEmpty() || watched.askedNanos - stopped.getAsLong() > 0) {
                stopped = OptionalLong.of(watched.askedNanos);
            }
        }
        return stopped;
    }
}
