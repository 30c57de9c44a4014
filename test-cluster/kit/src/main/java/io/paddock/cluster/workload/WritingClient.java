package io.paddock.cluster.workload;

import io.paddock.cluster.history.AttemptHistory;
import io.paddock.cluster.history.AttemptOutcome;
import io.paddock.cluster.history.Fate;
import io.paddock.cluster.history.WriteKind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * An application that writes in rounds until it is stopped, with several requests of each round in flight.
 *
 * <p>It pauses after each round: briefly while requested rounds remain, then longer, to leave the processors to servers
 * that start. It never repeats a write whose reply it did not receive. Instead it reads the versions of its znodes
 * after a sync, and continues from there. All of this runs in its own thread. Other threads only request rounds, stop
 * it or check its progress.
 */
final class WritingClient {
    private static final int EPHEMERALS_KEPT = 4;

    private static final long SHORT_PAUSE_NANOS = 20_000_000;

    private final long longPauseNanos;
    private final int id;
    private final OfficialClient client;
    private final ZooKeeper zookeeper;
    private final RecordingSession session;
    private final Thread thread;
    private final AtomicInteger roundsDone = new AtomicInteger();
    private final Deque<String> ephemerals = new ArrayDeque<>();
    private volatile Optional<Throwable> failure = Optional.empty();
    private volatile boolean isStopped;
    private volatile boolean isWriting;
    private volatile int roundsWanted;
    private int rounds;
    private int registerVersion;
    private int pairVersion;

    WritingClient(int id, OfficialClient client, AttemptHistory history, Duration longPause) {
        this.longPauseNanos = longPause.toNanos();
        this.id = id;
        this.client = client;
        this.zookeeper = client.zookeeper();
        this.session = new RecordingSession(id, zookeeper, history);
        this.thread = new Thread(this::run, "writing-client-" + id);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    int id() {
        return id;
    }

    long sessionId() {
        return zookeeper.getSessionId();
    }

    /** Returns whether the client reported that its session expired. */
    boolean isExpired() {
        return client.isExpired();
    }

    /** Requests {@code moreRounds} further rounds in which every write is answered. */
    void hurry(int moreRounds) {
        roundsWanted = roundsDone.get() + moreRounds;
        LockSupport.unpark(thread);
    }

    /** Returns whether requested rounds remain. */
    boolean isBehind() {
        return roundsDone.get() < roundsWanted;
    }

    /** Returns whether a round is in progress. */
    boolean isWriting() {
        return isWriting;
    }

    /** Returns the exception that ended the thread, if any. */
    Optional<Throwable> failure() {
        return failure;
    }

    /** Stops the thread after the current round. The session stays open. */
    void stop() throws InterruptedException {
        stopSoon();
        thread.join();
    }

    /** Asks the thread to stop. Requests in flight fail when the session is closed. */
    void stopSoon() {
        isStopped = true;
    }

    void close() {
        client.close();
    }

    private void run() {
        try {
            boolean isSure = true;
            while (!isStopped) {
                if (!isSure) {
                    isSure = lookUp();
                } else {
                    isWriting = true;
                    isSure = round() && count();
                    if (isSure) {
                        roundsDone.incrementAndGet();
                        isWriting = false;
                        LockSupport.parkNanos(isBehind() ? SHORT_PAUSE_NANOS : longPauseNanos);
                    }
                }
            }
        } catch (KeeperException | InterruptedException | RuntimeException e) {
            failure = Optional.of(e);
        }
    }

    /**
     * Sends the writes of one round without waiting in between. Returns whether the servers acknowledged all of them.
     */
    private boolean round() {
        String value = id + ":" + rounds++;
        List<CompletableFuture<AttemptOutcome>> answers = new ArrayList<>();
        answers.add(session.set(WriteKind.REGISTER, WorkNodes.register(id), value + "a", registerVersion));
        answers.add(session.create(WriteKind.SEQUENCE, WorkNodes.sequence(id), value));
        answers.add(session.set(WriteKind.REGISTER, WorkNodes.register(id), value + "b", registerVersion + 1));
        answers.add(session.setPair(WorkNodes.pairOne(id), WorkNodes.pairOther(id), value, pairVersion));
        String ephemeral = WorkNodes.ephemeral(id, rounds);
        answers.add(session.create(WriteKind.EPHEMERAL, ephemeral, value));
        ephemerals.add(ephemeral);
        if (ephemerals.size() > EPHEMERALS_KEPT) {
            answers.add(session.delete(ephemerals.remove()));
        }
        registerVersion += 2;
        pairVersion++;
        return answers.stream().map(CompletableFuture::join).toList().stream()
                .allMatch(outcome -> outcome.fate() == Fate.ACKNOWLEDGED);
    }

    /**
     * Increments the number that all clients share. Returns whether the outcome is known; another client may have been
     * faster.
     */
    private boolean count() throws KeeperException, InterruptedException {
        try {
            Stat stat = new Stat();
            String before = new String(zookeeper.getData(WorkNodes.COUNTER, false, stat), StandardCharsets.UTF_8);
            String after = Integer.toString(Integer.parseInt(before) + 1);
            return session.set(WriteKind.COUNTER, WorkNodes.COUNTER, after, stat.getVersion())
                            .join()
                            .fate()
                    != Fate.UNKNOWN;
        } catch (KeeperException.ConnectionLossException lost) {
            return false;
        }
    }

    /** Reads the versions of this client's znodes. Returns whether the server answered. */
    private boolean lookUp() throws KeeperException, InterruptedException {
        try {
            zookeeper.sync(WorkNodes.ROOT);
            registerVersion = zookeeper.exists(WorkNodes.register(id), false).getVersion();
            pairVersion = zookeeper.exists(WorkNodes.pairOne(id), false).getVersion();
            return true;
        } catch (KeeperException.ConnectionLossException lost) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "client " + id + " (" + zookeeper + ", " + roundsDone + " rounds, failure " + failure + ")";
    }
}
