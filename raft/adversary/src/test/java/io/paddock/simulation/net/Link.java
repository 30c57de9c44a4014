package io.paddock.simulation.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The network from one host to another. The opposite direction is a separate link. */
public final class Link {

    private static final double LONG_TAIL = 8;
    private static final int RESENDS_MAX = 4;

    private long latencyNanosMin = 50_000;
    private long latencyNanosMax = 500_000;
    private double lossChance;
    private long nanosPerByte;
    private long busyUntilNanos;
    private long resendNanos = 200_000_000;
    private boolean isCut;
    private boolean isCutForRequests;
    final List<Runnable> held = new ArrayList<>();

    /** Sets the latency of messages. */
    public void delay(long nanosMin, long nanosMax) {
        latencyNanosMin = nanosMin;
        latencyNanosMax = nanosMax;
    }

    /**
     * Loses messages with this probability. The sender repeats a lost message after {@code nanos}, and doubles this
     * time for each further attempt.
     */
    public void lose(double chance, long nanos) {
        lossChance = chance;
        resendNanos = nanos;
    }

    /** Limits the bandwidth, which all connections share. */
    public void narrow(long bytesPerSecond) {
        nanosPerByte = 1_000_000_000 / bytesPerSecond;
    }

    boolean isNarrow() {
        return nanosPerByte > 0;
    }

    /** Returns when the last of these bytes has left the sender. */
    long transmit(long nowNanos, int bytes) {
        busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + bytes * nanosPerByte;
        return busyUntilNanos;
    }

    /** Ends delays and losses. */
    public void heal() {
        delay(50_000, 500_000);
        lossChance = 0;
        nanosPerByte = 0;
        busyUntilNanos = 0;
    }

    void cut() {
        isCut = true;
    }

    void cutRequests() {
        isCutForRequests = true;
    }

    void resume() {
        isCut = false;
        isCutForRequests = false;
    }

    boolean isCut() {
        return isCut;
    }

    boolean holds(boolean isRequest) {
        return isCut || (isRequest && isCutForRequests);
    }

    long latency(Random random) {
        long usual = latencyNanosMin
                + (long) ((latencyNanosMax - latencyNanosMin) * Math.pow(random.nextDouble(), LONG_TAIL));
        long late = 0;
        for (int time = 0; time < RESENDS_MAX && lossChance > 0 && random.nextDouble() < lossChance; time++) {
            late += resendNanos << time;
        }
        return usual + late;
    }
}
