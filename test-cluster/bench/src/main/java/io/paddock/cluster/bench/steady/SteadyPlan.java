package io.paddock.cluster.bench.steady;

import java.time.Duration;

/**
 * The settings of a steady run.
 *
 * @param priming how long each side is under load before the first round; zero skips that
 * @param phase the length of the phases cold, warm and large
 * @param warmup the time under load between cold and warm
 * @param sessions the number of sessions that share the load
 * @param znodes the number of znodes that the phase fill creates
 * @param valueBytes the length of a value
 * @param hasTls whether clients and servers use TLS
 */
public record SteadyPlan(
        Duration priming, Duration phase, Duration warmup, int sessions, int znodes, int valueBytes, boolean hasTls) {
    /** The largest value with which a multi of the phase fill stays below the default {@code jute.maxbuffer}. */
    public static final int VALUE_BYTES_MAX = 8 << 10;

    /** Returns the number of parents. Leaves whose numbers differ by a multiple of it are siblings. */
    public int parents() {
        return Math.min(Traffic.PARENTS_MAX, znodes);
    }

    /** Returns the path of a znode of the large tree. */
    public String leaf(int number) {
        return Traffic.leaf(number, parents());
    }

    Duration idle() {
        return phase.multipliedBy(3).dividedBy(4);
    }

    Duration pauseAfterRestart() {
        return phase.dividedBy(4);
    }

    Duration pauseAfterHerd() {
        return phase.dividedBy(10);
    }

    /** Thousands of TLS handshakes would keep a small machine busy for longer than the servers wait for one. */
    int herd() {
        return sessions * (hasTls ? 10 : 100);
    }
}
