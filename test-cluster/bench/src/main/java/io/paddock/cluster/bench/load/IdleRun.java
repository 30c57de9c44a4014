package io.paddock.cluster.bench.load;

import java.time.Duration;

/** Sessions that send only pings. Owned by one thread. */
public final class IdleRun implements AutoCloseable {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    /** The time between two pings of a session. */
    public static final Duration PING_PERIOD = SESSION_TIMEOUT.dividedBy(3);

    private static final Duration OPEN_TIMEOUT = Duration.ofMinutes(5);

    private final LoadLoop loop;

    private IdleRun(LoadLoop loop) {
        this.loop = loop;
    }

    /**
     * Opens this number of sessions.
     *
     * @throws io.paddock.cluster.bench.measure.BenchFailure when they cannot all be opened
     */
    public static IdleRun open(Ground ground, int sessions) {
        LoadLoop loop = LoadLoop.of(ground.addresses(), SESSION_TIMEOUT);
        try {
            loop.open(sessions, OPEN_TIMEOUT);
            return new IdleRun(loop);
        } catch (RuntimeException e) {
            loop.close();
            throw e;
        }
    }

    /** Keeps the sessions alive for this time. */
    public void idle(Duration span) {
        loop.runFor(span);
    }

    /** Returns the number of errors so far: failed attempts to connect, and requests lost with a connection. */
    public long errors() {
        return loop.tally().errors();
    }

    @Override
    public void close() {
        loop.close();
    }
}
