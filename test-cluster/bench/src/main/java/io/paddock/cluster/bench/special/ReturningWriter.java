package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * A session that keeps writing to its ephemeral, in a thread of its own. When its connection ends, it tries the servers
 * in turn, without the long pauses of ordinary clients. It fails if it loses the session or the ephemeral.
 */
final class ReturningWriter implements AutoCloseable {
    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final int EPHEMERAL = 1;
    /** The pause between two writes and between two attempts to connect, which leaves the processor to the servers. */
    private static final long PAUSE_MS = 10;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<InetSocketAddress> servers;
    private final String path;
    private final FutureTask<LastWrite> task = new FutureTask<>(this::write);
    private volatile boolean isMeasuring;
    private volatile boolean isFinishing;

    // Once the writer's thread has started, it owns these.
    private RawClient client;
    private int server;
    private int xid;
    private long zxidSeen;

    private ReturningWriter(List<InetSocketAddress> servers, int number) {
        this.servers = servers;
        this.path = "/paddock-bench-writer-" + number;
        this.server = number % servers.size();
    }

    /** Creates the session and its ephemeral, and starts to write. The number selects the first server. */
    static ReturningWriter start(List<InetSocketAddress> servers, int number) throws IOException, InterruptedException {
        ReturningWriter writer = new ReturningWriter(servers, number);
        writer.client = RawClient.openSession(servers.get(writer.server), SESSION_TIMEOUT_MS);
        writer.call(Requests.create(++writer.xid, writer.path, "", EPHEMERAL));
        Thread thread = new Thread(writer.task, "returning-writer-" + number);
        thread.setDaemon(true);
        thread.start();
        return writer;
    }

    /** Starts to look for the longest span without an answered write. */
    void measure() {
        isMeasuring = true;
    }

    /** Makes the next write that is sent and answered the last one. */
    void finish() {
        isFinishing = true;
    }

    /** Waits for the write that follows {@link #finish}. */
    LastWrite awaitLastWrite() throws InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new BenchFailure(
                    "the client of " + path + " failed: " + e.getCause().getMessage(), e);
        }
    }

    private LastWrite write() throws IOException, InterruptedException {
        long answeredNanos = System.nanoTime();
        long gapNanos = 0;
        try {
            while (true) {
                boolean isLast = isFinishing;
                try {
                    call(Requests.setData(++xid, path, "written"));
                } catch (IOException lost) {
                    reconnect();
                    continue;
                }
                long nowNanos = System.nanoTime();
                gapNanos = isMeasuring ? Math.max(gapNanos, nowNanos - answeredNanos) : 0;
                answeredNanos = nowNanos;
                if (isLast) {
                    return new LastWrite(answeredNanos, gapNanos);
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        } finally {
            client.close();
        }
    }

    private void call(Request request) throws IOException, InterruptedException {
        Received.Reply reply = client.call(request, Deadline.in(TIMEOUT));
        if (reply.error() != 0) {
            throw new BenchFailure("a write to " + path + " failed with error " + reply.error());
        }
        zxidSeen = reply.zxid();
    }

    private void reconnect() throws IOException, InterruptedException {
        Handshake handshake = Handshake.forSession(client.session(), SESSION_TIMEOUT_MS, zxidSeen);
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            client.close();
            server = (server + 1) % servers.size();
            try {
                client = RawClient.connect(servers.get(server));
                HandshakeReply reply = client.handshake(handshake, deadline)
                        .orElseThrow(() -> new EOFException("the server closed the connection"));
                if (!reply.isAccepted()) {
                    throw new BenchFailure("its session has expired");
                }
                return;
            } catch (IOException refused) {
                if (deadline.hasPassed()) {
                    throw new IOException("no server accepted it within " + TIMEOUT + ": " + refused, refused);
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        }
    }

    @Override
    public void close() {
        task.cancel(true);
    }

    /**
     * The end of the writes.
     *
     * @param answeredNanos the value of {@link System#nanoTime} when the last write was answered
     * @param gapNanos the longest span between two answers since {@link #measure}
     */
    record LastWrite(long answeredNanos, long gapNanos) {}
}
