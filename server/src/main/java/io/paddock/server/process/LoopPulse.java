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
        private boolean isStopped;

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
     * Returns the time of the last call if a loop has stopped since, once for each stop. A late call shows that the process
     * was suspended, and its loops may not have read their sockets yet.
     */
    public OptionalLong stoppedAt(long nowNanos) {
        OptionalLong before = askedNanos;
        askedNanos = OptionalLong.of(nowNanos);
        boolean isNew = nowNanos - before.orElse(nowNanos) > pauseNanos;
        for (Watched watched : loops) {
            boolean hasRun = watched.hasRun.getAndSet(false);
            isNew |= !hasRun && !watched.isStopped;
            watched.isStopped = !hasRun;
            if (hasRun) {
                watched.loop.execute(() -> watched.hasRun.set(true));
            }
        }
        return isNew ? before : OptionalLong.empty();
    }
}
