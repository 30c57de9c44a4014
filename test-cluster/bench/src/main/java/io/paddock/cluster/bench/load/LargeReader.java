package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.SlowReadingClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A client that reads large znodes from the first server at a steady rate. It runs in its own thread until it is
 * closed.
 */
final class LargeReader implements AutoCloseable {
    /** The size of each znode. */
    static final int ZNODE_BYTES = 900_000;

    private static final int ZNODES = 5;
    private static final int IN_FLIGHT = 3;
    private static final long BYTES_PER_SECOND = 100_000_000;
    private static final long PERIOD_NANOS = ZNODE_BYTES * 1_000_000_000L / BYTES_PER_SECOND;
    private static final int SESSION_TIMEOUT_MS = 30_000;

    private final SlowReadingClient client;
    private final String root;
    private final Thread thread = new Thread(this::read, "large-reader");
    private final AtomicLong answers = new AtomicLong();
    private int lastXid;
    private volatile boolean isOver;
    private volatile Optional<IOException> failure = Optional.empty();

    private LargeReader(SlowReadingClient client, String root) {
        this.client = client;
        this.root = root;
    }

    /**
     * Creates the znodes below {@code root}, which must not exist, and starts to read them.
     *
     * @throws BenchFailure when the znodes cannot be created
     */
    static LargeReader start(InetSocketAddress server, String root) {
        try {
            LargeReader reader =
                    new LargeReader(SlowReadingClient.open(server, Handshake.forNewSession(SESSION_TIMEOUT_MS)), root);
            reader.makeZnodes();
            reader.thread.setDaemon(true);
            reader.thread.start();
            return reader;
        } catch (IOException failed) {
            throw new BenchFailure("cannot create znodes of " + ZNODE_BYTES + " bytes: " + failed.getMessage(), failed);
        }
    }

    private void makeZnodes() throws IOException {
        ask(List.of(Requests.create(++lastXid, root, "", 0)));
        String data = "x".repeat(ZNODE_BYTES);
        for (int i = 0; i < ZNODES; i++) {
            ask(List.of(Requests.create(++lastXid, path(i), data, 0)));
        }
    }

    private String path(int number) {
        return root + "/" + number % ZNODES;
    }

    private void ask(List<Request> requests) throws IOException {
        client.send(requests);
        check(client.read());
    }

    private static void check(SlowReadingClient.Header header) throws IOException {
        if (header.error() != 0) {
            throw new IOException("the server answered with error " + header.error());
        }
    }

    private void read() {
        try {
            client.send(reads(IN_FLIGHT));
            long due = System.nanoTime();
            while (!isOver) {
                check(client.read());
                answers.incrementAndGet();
                client.send(reads(1));
                // Do not catch up on late reads, because that would raise the rate.
                due = Math.max(due + PERIOD_NANOS, System.nanoTime());
                awaitMoment(due);
            }
        } catch (IOException lost) {
            failure = Optional.of(lost);
        }
    }

    private List<Request> reads(int count) {
        List<Request> reads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            lastXid++;
            reads.add(Requests.getData(lastXid, path(lastXid)));
        }
        return reads;
    }

    private static void awaitMoment(long nanos) {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Returns how many znodes the client has read so far. */
    long answers() {
        return answers.get();
    }

    /**
     * Returns the rate in megabytes per second since the client had read {@code before} znodes, which was {@code span}
     * ago.
     *
     * @throws BenchFailure when the client has failed
     */
    double rateSince(long before, Duration span) {
        if (failure.isPresent()) {
            throw new BenchFailure("the client with large reads lost its server", failure.get());
        }
        return (answers() - before) * (double) ZNODE_BYTES / (span.toNanos() / 1e3);
    }

    /** Closes the connection and waits until the thread has ended. */
    @Override
    public void close() {
        isOver = true;
        try {
            client.close();
            thread.join();
        } catch (IOException gone) {
            throw new BenchFailure("cannot close a connection", gone);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
