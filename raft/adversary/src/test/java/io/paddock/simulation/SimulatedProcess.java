package io.paddock.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Threads that are paused and killed together and share a clock. */
public final class SimulatedProcess {

    private static final long NANOS_PER_MS = 1_000_000;
    private static final long EPOCH_MS = 1_700_000_000_000L;
    /** A process starts long after its machine. */
    private static final long UPTIME_NANOS = 1_000_000_000_000L;

    private final String name;
    final List<SimulatedThread> threads = new ArrayList<>();
    /** Threads that continue when the pause ends. */
    final List<SimulatedThread> held = new ArrayList<>();

    final List<ByteBuffer> buffers = new ArrayList<>();
    final IdentityHashMap<Object, Object> own = new IdentityHashMap<>();
    boolean isPaused;
    boolean isDead;
    int stops;
    /** The speed of its clocks. */
    private final double rate;
    /** How far its wall clock is ahead. */
    private long wallOffsetMs;

    private String haltReason;

    SimulatedProcess(String name, double rate) {
        this.name = name;
        this.rate = rate;
    }

    /** Sets its wall clock forward or back. */
    public void jump(long ms) {
        wallOffsetMs += ms;
    }

    /** The time of its clock, {@code now} ns after the run began. */
    long nanoTime(long now) {
        return UPTIME_NANOS + (long) (now * rate);
    }

    /** The time of its wall clock, in ms since 1970. */
    long currentTimeMillis(long now) {
        return EPOCH_MS + (long) (now * rate) / NANOS_PER_MS + wallOffsetMs;
    }

    long trueNanos(long localNanos) {
        return (long) (localNanos / rate);
    }

    void halt(String reason) {
        haltReason = haltReason == null ? reason : haltReason;
    }

    boolean isHalted() {
        return haltReason != null;
    }

    /** The state and the stack of each thread. */
    public String describeThreads() {
        StringBuilder text = new StringBuilder();
        for (SimulatedThread thread : threads) {
            text.append("\n  ").append(thread.thread.getName()).append(' ').append(thread.state);
            for (StackTraceElement element : thread.thread.getStackTrace()) {
                if (!element.getClassName().startsWith("io.paddock.simulation")) {
                    text.append("\n      at ").append(element);
                }
            }
        }
        return text.toString();
    }

    /** Why the process has halted itself, or null. */
    public String haltReason() {
        return haltReason;
    }

    /** How often it was paused, halted or killed. */
    public int stops() {
        return stops;
    }

    /** Whether it was killed. */
    public boolean isDead() {
        return isDead;
    }

    @Override
    public String toString() {
        return name;
    }
}
