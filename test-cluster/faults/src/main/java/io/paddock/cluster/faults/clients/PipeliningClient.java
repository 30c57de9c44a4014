package io.paddock.cluster.faults.clients;

import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.faults.check.RegisterOperation.Kind;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.history.Fate;
import io.paddock.cluster.workload.OfficialClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Reads and writes random registers, many requests at once, as asynchronous applications do. A read that was sent after a
 * write of the same client must show it, although the client did not wait for the reply.
 *
 * <p>Works in its own thread; read the results after {@link #stop}.
 */
final class PipeliningClient implements AutoCloseable {
    private static final int REQUESTS_AT_ONCE = 100;
    private static final int BEATS = 4;

    private final int id;
    private final String run;
    private final Random random;
    private final OfficialClient client;
    private final Thread thread;
    private final List<RegisterOperation> operations = Collections.synchronizedList(new ArrayList<>());
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private volatile boolean isStopped;
    private int writes;

    private PipeliningClient(int id, long seed, OfficialClient client, Pace pace) {
        this.id = id;
        this.run = Long.toString(seed);
        this.random = new Random(seed * 31 + id);
        this.client = client;
        this.thread = new Thread(() -> run(pace), "pipelining-client-" + id);
        thread.setDaemon(true);
    }

    /** Owns the session, and starts to send requests. The id must differ from those of all clients of the round. */
    static PipeliningClient start(int id, long seed, OfficialClient client, Pace pace) {
        PipeliningClient started = new PipeliningClient(id, seed, client, pace);
        started.thread.start();
        return started;
    }

    private void run(Pace pace) {
        try {
            while (!isStopped) {
                sendAndAwaitAll();
                pace.awaitEvery(BEATS);
            }
        } catch (RuntimeException e) {
            problems.add("client " + id + " ended: " + e);
        }
    }

    private void sendAndAwaitAll() {
        List<CompletableFuture<Optional<RegisterOperation>>> replies = new ArrayList<>();
        for (int i = 0; i < REQUESTS_AT_ONCE; i++) {
            String path = Registers.PLAIN.get(random.nextInt(Registers.PLAIN.size()));
            replies.add(
                    switch (random.nextInt(8)) {
                        case 0 -> set(path);
                        case 1 -> syncAndRead(path);
                        default -> read(path, new AtomicBoolean());
                    });
        }
        replies.forEach(reply -> reply.join().ifPresent(operations::add));
    }

    private CompletableFuture<Optional<RegisterOperation>> set(String path) {
        String value = Registers.value(0, run + "-" + id + "-" + writes++);
        CompletableFuture<Optional<RegisterOperation>> reply = new CompletableFuture<>();
        long called = System.nanoTime();
        client.zookeeper()
                .setData(
                        path,
                        Registers.bytes(value),
                        -1,
                        (code, asked, _, stat) -> reply.complete(Optional.of(
                                isDone(code)
                                        ? operation(Kind.WRITE, called, Registers.seen(path, value, stat))
                                        : lostWrite(called, Seen.wanted(path, value)))),
                        null);
        return reply;
    }

    /** The read shows all earlier writes only if both requests went over the same connection. */
    private CompletableFuture<Optional<RegisterOperation>> syncAndRead(String path) {
        AtomicBoolean isSynced = new AtomicBoolean();
        long called = System.nanoTime();
        client.zookeeper().sync(path, (code, asked, _) -> isSynced.set(isDone(code)), null);
        return read(path, isSynced)
                .thenApply(reply -> reply.map(read -> new RegisterOperation(
                        id, read.kind(), -1, called, read.answeredNanos(), Fate.ACKNOWLEDGED, read.seen())));
    }

    private CompletableFuture<Optional<RegisterOperation>> read(String path, AtomicBoolean isSynced) {
        CompletableFuture<Optional<RegisterOperation>> reply = new CompletableFuture<>();
        long called = System.nanoTime();
        client.zookeeper()
                .getData(
                        path,
                        false,
                        (code, asked, _, data, stat) -> reply.complete(
                                isDone(code)
                                        ? Optional.of(operation(
                                                isSynced.get() ? Kind.SYNCED_READ : Kind.READ,
                                                called,
                                                Registers.seen(path, Registers.text(data), stat)))
                                        : Optional.empty()),
                        null);
        return reply;
    }

    private RegisterOperation operation(Kind kind, long called, Seen seen) {
        return new RegisterOperation(id, kind, -1, called, System.nanoTime(), Fate.ACKNOWLEDGED, List.of(seen));
    }

    private RegisterOperation lostWrite(long called, Seen wanted) {
        return new RegisterOperation(id, Kind.WRITE, -1, called, Long.MAX_VALUE, Fate.UNKNOWN, List.of(wanted));
    }

    /** Returns whether the request succeeded. A fault may interrupt it, but must not cause any other error. */
    private boolean isDone(int code) {
        if (Code.get(code) != Code.OK && Code.get(code) != Code.CONNECTIONLOSS) {
            problems.add("client " + id + " got an unexpected error: " + Code.get(code));
            isStopped = true;
        }
        return Code.get(code) == Code.OK;
    }

    /** Stops the requests and waits for the last reply. The session stays open. */
    void stop() throws InterruptedException {
        isStopped = true;
        thread.join();
    }

    /** Returns all requests, in the order in which they were sent. */
    List<RegisterOperation> operations() {
        return List.copyOf(operations);
    }

    /** Returns a description of each error that no fault explains. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        isStopped = true;
        client.close();
    }
}
