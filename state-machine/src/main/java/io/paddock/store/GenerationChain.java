package io.paddock.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The generations from the current one to those that were written recently.
 *
 * <p>A generation is first current, then being written, then retired: it is on disk and in the cache. {@link #live()}
 * returns the first two without a lock.
 *
 * <p>Retired generations have numbers and remain here for loads. A load notes the last number before it reads the disk,
 * and then applies the generations that were retired since. So data from disk is never out of date, no matter how fast
 * the writer is. A running load pins the generations that it needs. The last retired one always remains, for loads
 * whose result is about to be used.
 *
 * <p>Invariant: a published change is in a live generation, or it is on disk and the number of its generation is not
 * above {@link #retiredNumber()}.
 */
final class GenerationChain {

    /** The generations that are not on disk yet, or have just been written. */
    record Live(Generation current, Generation writing) {}

    /**
     * The generations that were retired after a certain number.
     *
     * @param number the number of the last retired generation
     * @param retired the generations, oldest first
     * @param live the live generations at the same moment
     */
    record Since(long number, List<Generation> retired, Live live) {}

    private record Retired(long number, Generation generation) {}

    private static final int KEPT = 1;

    private volatile Live live = new Live(new Generation(), Generation.NONE);
    private volatile long retiredNumber;
    private volatile boolean hasEnded;

    @GuardedBy("this")
    private final Deque<Retired> retired = new ArrayDeque<>();

    /** For each number, how many running loads need the generations after it. */
    @GuardedBy("this")
    private final TreeMap<Long, Integer> pins = new TreeMap<>();

    Live live() {
        return live;
    }

    /** Returns the number of the last retired generation. It is on disk, as are all before it. */
    long retiredNumber() {
        return retiredNumber;
    }

    /** Opens and returns the generation for new changes. Only for the apply thread. */
    Generation open() {
        Generation current = live.current();
        while (!current.open()) {
            current = replaceFrozen(current);
        }
        return current;
    }

    private synchronized Generation replaceFrozen(Generation frozen) {
        if (live.current() == frozen) {
            live = new Live(new Generation(), frozen);
        }
        return live.current();
    }

    /**
     * Freezes and returns the next generation to write. Returns {@link Generation#NONE} if no entry has finished since
     * the last one, or if an entry is in progress. Only for the writer.
     */
    Generation freeze() {
        Live now = live;
        if (now.writing() != Generation.NONE) {
            // It was frozen at the end of an entry, and has been replaced already.
            return now.writing();
        }
        return !now.current().isEmpty() && now.current().freeze() ? now.current() : Generation.NONE;
    }

    /**
     * Records that a frozen generation is on disk. Data that was loaded earlier must not be added to the cache from now
     * on. Only for the writer.
     */
    synchronized void retire(Generation written) {
        if (live.current() == written) {
            live = new Live(new Generation(), written);
        }
        retired.addLast(new Retired(retiredNumber + 1, written));
        retiredNumber++;
        prune();
    }

    /** Records that a retired generation is in the cache, so readers no longer need it here. Only for the writer. */
    synchronized void drop(Generation written) {
        if (live.writing() == written) {
            live = new Live(live.current(), Generation.NONE);
        }
        notifyAll();
    }

    /**
     * Begins a load: pins all generations that are retired from now on, and returns the number of the last one before.
     */
    synchronized long pin() {
        pins.merge(retiredNumber, 1, Integer::sum);
        return retiredNumber;
    }

    /** Continues a load: pins the generations after {@code number}. Returns false if some of them have been dropped. */
    synchronized boolean pinAfter(long number) {
        boolean isComplete = since(number).isPresent();
        if (isComplete) {
            pins.merge(number, 1, Integer::sum);
        }
        return isComplete;
    }

    /** Moves a pin to a later number. */
    synchronized void repin(long from, long to) {
        removePin(from);
        pins.merge(to, 1, Integer::sum);
        prune();
    }

    synchronized void unpin(long from) {
        removePin(from);
        prune();
    }

    /**
     * Returns what was retired after the number {@code from}. Empty if a part of it has been dropped, which a pin
     * prevents.
     */
    synchronized Optional<Since> since(long from) {
        if (retiredNumber - from > retired.size()) {
            return Optional.empty();
        }
        List<Generation> found = new ArrayList<>();
        for (Retired one : retired) {
            if (one.number() > from) {
                found.add(one.generation());
            }
        }
        return Optional.of(new Since(retiredNumber, found, live));
    }

    /** Runs {@code action} if nothing was retired after {@code number}. Nothing is retired while it runs. */
    synchronized boolean runIfLast(long number, Runnable action) {
        if (retiredNumber != number) {
            return false;
        }
        action.run();
        return true;
    }

    /** Returns the estimated heap of everything that is not on disk. */
    long unwrittenBytes() {
        Live now = live;
        return now.current().bytes() + now.writing().bytes();
    }

    /** Returns the number of znodes that are not on disk. */
    long unwrittenZnodes() {
        Live now = live;
        return (long) now.current().size() + now.writing().size();
    }

    /**
     * Waits until less than {@code bytesMax} is unwritten, or only the entry in progress is. Only for the apply thread.
     *
     * @throws StoreException if the writer has failed or ended
     */
    synchronized void awaitRoom(long bytesMax) {
        boolean isInterrupted = false;
        while (!hasEnded && unwrittenBytes() >= bytesMax && isWritable()) {
            try {
                wait();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        if (hasEnded) {
            throw new StoreException("cannot write to the store: it has failed or is closed");
        }
    }

    private boolean isWritable() {
        return live.writing() != Generation.NONE || !live.current().isOpen();
    }

    /** Wakes threads that wait for room, because the writer has ended. Only for the writer. */
    synchronized void end() {
        hasEnded = true;
        notifyAll();
    }

    @GuardedBy("this")
    private void removePin(long from) {
        pins.computeIfPresent(from, (number, count) -> count == 1 ? null : count - 1);
    }

    @GuardedBy("this")
    private void prune() {
        long needed = retiredNumber - KEPT;
        if (!pins.isEmpty()) {
            needed = Math.min(needed, pins.firstKey());
        }
        while (!retired.isEmpty() && retired.peekFirst().number() <= needed) {
            retired.removeFirst();
        }
    }
}
