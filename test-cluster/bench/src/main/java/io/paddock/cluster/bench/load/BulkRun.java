package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.BenchFailure;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Loads a very large number of znodes into servers and reads them back. Owned by one thread. */
public final class BulkRun {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofHours(2);
    private static final int SESSIONS = 30;
    private static final int DEPTH = 100;

    private final Ground ground;
    private final String root;
    private final int znodes;
    private final byte[] value;

    /** Prepares a run with {@code znodes} znodes of {@code valueBytes} bytes each, below {@code root}. */
    public BulkRun(Ground ground, String root, int znodes, int valueBytes) {
        this.ground = ground;
        this.root = root;
        this.znodes = znodes;
        this.value = new Keyspace(1, valueBytes, false).value();
    }

    /**
     * Creates the root, which must not exist, and all znodes below it. Returns how long the znodes took.
     *
     * @throws BenchFailure when a znode cannot be created
     */
    public Duration load() {
        return load(unchanged -> {});
    }

    /** Like {@link #load()}. {@code values} may change the bytes of the value before each znode is created. */
    public Duration load(Consumer<byte[]> values) {
        try (LoadLoop loop = LoadLoop.of(ground.addresses(), SESSION_TIMEOUT)) {
            loop.open(SESSIONS, OPEN_TIMEOUT);
            loop.perform(
                    "creating " + root, session -> session == 0 ? CreateWork.one(root) : Work.NONE, 1, OPEN_TIMEOUT);
            return work(
                    loop,
                    "loading " + znodes + " znodes",
                    session -> BulkWork.creating(root, znodes, SESSIONS, session, () -> {
                        values.accept(value);
                        return value;
                    }));
        }
    }

    /**
     * Reads all znodes and returns how long that took.
     *
     * @throws BenchFailure when a znode is missing or its data has another length
     */
    public Duration readBack() {
        try (LoadLoop loop = LoadLoop.of(ground.addresses(), SESSION_TIMEOUT)) {
            loop.open(SESSIONS, OPEN_TIMEOUT);
            return work(
                    loop,
                    "reading back " + znodes + " znodes",
                    session -> BulkWork.reading(root, znodes, SESSIONS, session, value));
        }
    }

    private Duration work(LoadLoop loop, String what, IntFunction<BulkWork> share) {
        List<BulkWork> shares = IntStream.range(0, SESSIONS).mapToObj(share).toList();
        long start = System.nanoTime();
        loop.perform(what, shares::get, DEPTH, TIMEOUT);
        long took = System.nanoTime() - start;
        long wrong = shares.stream().mapToLong(BulkWork::wrongLengths).sum();
        if (wrong > 0) {
            throw new BenchFailure(what + ": " + wrong + " replies differ in length from the written data");
        }
        return Duration.ofNanos(took);
    }
}
