package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.BenchFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Drives sessions in the caller's thread, which owns the loop. The loop runs only during calls, and sends no pings in
 * between. A caller that pauses for longer than a third of the session time-out loses sessions.
 */
final class LoadLoop implements AutoCloseable {
    private static final int INPUT_BYTES = 256 << 10;
    private static final int OPENING_MAX = 64;
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int FEW_SESSIONS = 1_000;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    private final LoadGround ground;
    private final List<LoadSession> sessions = new ArrayList<>();
    private final Consumer<SelectionKey> onReady = LoadLoop::ready;
    private long tickNanos = System.nanoTime();

    private LoadLoop(LoadGround ground) {
        this.ground = ground;
    }

    /** Returns a loop for these servers, without sessions. */
    static LoadLoop of(List<InetSocketAddress> servers, Duration sessionTimeout) {
        try {
            return new LoadLoop(new LoadGround(
                    Selector.open(),
                    ByteBuffer.allocateDirect(INPUT_BYTES),
                    new Tally(),
                    List.copyOf(servers),
                    Math.toIntExact(sessionTimeout.toMillis())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the tally in which the sessions count. */
    Tally tally() {
        return ground.tally();
    }

    /** Returns the sessions, ordered by number. */
    List<LoadSession> sessions() {
        return sessions;
    }

    /**
     * Opens {@code count} more sessions, a few at a time, and returns when all are open.
     *
     * @throws BenchFailure when they are not all open in time
     */
    void open(int count, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        int wanted = sessions.size() + count;
        for (int open = openCount(); open < wanted; open = openCount()) {
            while (sessions.size() < wanted && sessions.size() - open < OPENING_MAX) {
                LoadSession session = new LoadSession(sessions.size(), ground);
                sessions.add(session);
                session.open(System.nanoTime());
            }
            turn(TICK_NANOS);
            if (System.nanoTime() - end > 0) {
                throw new BenchFailure("only " + open + " of " + wanted + " sessions could be opened within "
                        + timeout.toSeconds() + " s on " + ground.servers() + ": " + tally().errorText());
            }
        }
    }

    private int openCount() {
        int open = 0;
        for (LoadSession session : sessions) {
            open += session.isOpen() ? 1 : 0;
        }
        return open;
    }

    /** Gives every session its work and starts it. */
    void assign(IntFunction<Work> workOf, int depth) {
        for (LoadSession session : sessions) {
            session.perform(workOf.apply(session.number()), depth);
        }
        tickNow();
    }

    /**
     * Gives every session its work, which must be finite, and returns when all requests are answered.
     *
     * @throws BenchFailure when a request fails or the work takes too long
     */
    void perform(String what, IntFunction<Work> workOf, int depth, Duration timeout) {
        long errors = tally().errors();
        assign(workOf, depth);
        runUntil(what, () -> tally().errors() > errors || isIdle(), timeout);
        if (tally().errors() > errors) {
            throw new BenchFailure(what + " failed: " + tally().errorText());
        }
    }

    private boolean isIdle() {
        for (LoadSession session : sessions) {
            if (!session.isIdle()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Runs until the condition holds.
     *
     * @throws BenchFailure when that takes too long
     */
    void runUntil(String what, BooleanSupplier condition, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new BenchFailure(what + " took longer than " + timeout.toSeconds() + " s"
                        + (tally().errors() > 0 ? ": " + tally().errorText() : ""));
            }
            turn(TICK_NANOS);
        }
    }

    /** Runs for this time. */
    void runFor(Duration span) {
        long end = System.nanoTime() + span.toNanos();
        for (long left = span.toNanos(); left > 0; left = end - System.nanoTime()) {
            turn(Math.min(left, TICK_NANOS));
        }
    }

    /** Runs for the measured time of the span, and in its overtime until the condition holds. */
    void runFor(Span span, BooleanSupplier isComplete) {
        runFor(span.measured());
        long end = System.nanoTime() + span.overtime().toNanos();
        while (System.nanoTime() - end < 0 && !isComplete.getAsBoolean()) {
            turn(TICK_NANOS);
        }
    }

    private void turn(long nanosMax) {
        try {
            // Rounded up, because a time-out of 0 would wait without a limit.
            ground.selector().select(onReady, TimeUnit.NANOSECONDS.toMillis(nanosMax) + 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // Visiting ten thousand sessions takes a millisecond or two, which would distort the measurement. So more
        // sessions mean fewer ticks.
        if (System.nanoTime() - tickNanos >= TICK_NANOS * (1 + sessions.size() / FEW_SESSIONS)) {
            tickNow();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new BenchFailure("interrupted");
        }
    }

    private static void ready(SelectionKey key) {
        ((LoadSession) key.attachment()).ready();
    }

    private void tickNow() {
        tickNanos = System.nanoTime();
        for (int i = 0; i < sessions.size(); i++) {
            sessions.get(i).tick(tickNanos);
        }
    }

    /** Ends the sessions whose servers answer, and closes all connections. */
    @Override
    public void close() {
        try {
            sessions.forEach(LoadSession::end);
            runUntil("closing the sessions", () -> sessions.stream().allMatch(LoadSession::isClosed), END_TIMEOUT);
        } catch (BenchFailure unanswered) {
            tally().lost(0, String.valueOf(unanswered.getMessage()));
        } finally {
            sessions.forEach(LoadSession::drop);
            closeSelector();
        }
    }

    private void closeSelector() {
        try {
            ground.selector().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
