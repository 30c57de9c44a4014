package io.paddock.raft.append;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.transport.ReadIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The reads of this server that wait for a read index, and then until that entry is applied. Those
 * that arrive before the next question share it. Thread-safe.
 *
 * <p>Its own thread asks, so that no caller waits for a socket. It asks again as long as a read waits: the question may be
 * lost, and the next leader's log may never reach the index.
 *
 * <p>The question travels on the connection of the log, whose failure the servers notice anyway. {@link ReadRounds}
 * answers it.
 */
public final class WaitingReads {
    private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The least time between two questions while the first has no answer. */
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int UNANSWERED_MAX = 64;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Leader leader;
    private final Thread thread = new Thread(this::run, "raft-read");

    /** In the order of their questions, so their indexes do not decrease. */
    @GuardedBy("this")
    private final Deque<Barrier> barriers = new ArrayDeque<>();

    /** Begins at random, so that an answer to an earlier process counts for nothing. */
    @GuardedBy("this")
    private long asked = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2);

    @GuardedBy("this")
    private long answered = asked;

    @GuardedBy("this")
    private long askedNanos = System.nanoTime();

    @GuardedBy("this")
    private boolean isStarted;

    private volatile long lowestIndex = UNKNOWN;
    private volatile boolean isClosed;

    /** The running Raft. */
    public interface Leader {
        /** Sends the question with this number, if there is a leader. */
        void ask(long number);

        long appliedHere();

        long roundTripNanos();
    }

    private static final class Barrier {
        private final long firstQuestion;
        private final CompletableFuture<Void> passed = new CompletableFuture<>();
        private long index = UNKNOWN;

        Barrier(long firstQuestion) {
            this.firstQuestion = firstQuestion;
        }
    }

    public WaitingReads(Leader leader, FatalHandler fatal) {
        this.leader = leader;
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, fault) -> fatal.halt("could not ask for a read index", fault));
    }

    /** See {@link io.paddock.raft.RaftNode#readBarrier}. */
    public synchronized CompletableFuture<Void> join() {
        if (!hasUnasked()) {
            barriers.add(new Barrier(asked + 1));
            if (!isStarted) {
                isStarted = true;
                thread.start();
            }
            LockSupport.unpark(thread);
        }
        return barriers.getLast().passed;
    }

    @GuardedBy("this")
    private boolean hasUnasked() {
        return !barriers.isEmpty() && barriers.getLast().firstQuestion > asked;
    }

    private void run() {
        while (!isClosed) {
            long nanos = nanosUntilQuestion(leader.roundTripNanos());
            if (nanos == UNKNOWN) {
                LockSupport.park(this);
            } else if (nanos > 0) {
                LockSupport.parkNanos(this, nanos);
            } else {
                leader.ask(nextQuestion());
            }
        }
    }

    private synchronized long nanosUntilQuestion(long roundTripNanos) {
        if (barriers.isEmpty()) {
            return UNKNOWN;
        }
        long pauseNanos = REPEAT_NANOS;
        if (hasUnasked() && asked - answered < UNANSWERED_MAX) {
            pauseNanos = asked == answered ? 0 : Math.max(PAUSE_NANOS_MIN, 2 * roundTripNanos / UNANSWERED_MAX);
        }
        return askedNanos + pauseNanos - System.nanoTime();
    }

    private synchronized long nextQuestion() {
        askedNanos = System.nanoTime();
        return ++asked;
    }

    /** Takes an answer. It holds for all reads that arrived before its question. */
    public void answered(ReadIndex answer) {
        synchronized (this) {
            if (answer.number() > asked) {
                return;
            }
            answered = Math.max(answered, answer.number());
            for (Barrier barrier : barriers) {
                if (barrier.firstQuestion <= answer.number()) {
                    barrier.index = Math.min(barrier.index, answer.index());
                }
            }
            noteLowest();
            if (hasUnasked()) {
                LockSupport.unpark(thread);
            }
        }
        if (lowestIndex != UNKNOWN) {
            applied(leader.appliedHere());
        }
    }

    /** Called when this server has applied an entry. */
    public void applied(long index) {
        if (index >= lowestIndex) {
            takeUpTo(index).forEach(barrier -> barrier.passed.complete(null));
        }
    }

    private synchronized List<Barrier> takeUpTo(long index) {
        List<Barrier> taken = new ArrayList<>();
        while (!barriers.isEmpty() && barriers.getFirst().index <= index) {
            taken.add(barriers.removeFirst());
        }
        noteLowest();
        return taken;
    }

    @GuardedBy("this")
    private void noteLowest() {
        lowestIndex = barriers.isEmpty() ? UNKNOWN : barriers.getFirst().index;
    }

    /** Lets the thread end. The waiting reads are never answered. */
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
