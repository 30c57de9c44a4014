package io.paddock.server;

import java.io.IOException;
import java.util.Optional;

/**
 * Signals the end of one run of a server, which lasts from a start to a restart or stop. Each run has its own, so a late
 * request of a closed server does not end the next one. Guarded by this.
 */
final class ServerRun {

    /** A step of the start that may wait for other servers without a limit, and throws when it is interrupted. */
    interface Wait<T> {
        T run() throws IOException;
    }

    private volatile boolean mayServe;
    private boolean hasEnded;
    private Optional<Thread> waiting = Optional.empty();

    /** Ends the run. Returns false if it had ended before. */
    synchronized boolean end() {
        if (hasEnded) {
            return false;
        }
        hasEnded = true;
        waiting.ifPresent(Thread::interrupt);
        notifyAll();
        return true;
    }

    /** Records that the server leads or follows, which can be before its start returns. Takes no lock. */
    void beginsToServe() {
        mayServe = true;
    }

    boolean mayServe() {
        return mayServe;
    }

    synchronized boolean hasEnded() {
        return hasEnded;
    }

    synchronized void awaitEnd() throws InterruptedException {
        while (!hasEnded) {
            wait();
        }
    }

    /** Runs a step that {@link #end} interrupts. No other step is interrupted, because that would close the files of the log. */
    <T> T interruptibly(Wait<T> step) throws IOException {
        enter();
        try {
            return step.run();
        } finally {
            leave();
        }
    }

    private synchronized void enter() throws IOException {
        if (hasEnded) {
            throw new IOException("the start was cancelled");
        }
        waiting = Optional.of(Thread.currentThread());
    }

    private synchronized void leave() {
        waiting = Optional.empty();
        if (hasEnded) {
            var _ = Thread.interrupted();
        }
    }
}
