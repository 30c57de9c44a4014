package io.paddock.raft.ratis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.FatalHandler;
import java.io.IOException;

/**
 * The snapshot thread: makes a checkpoint when there is enough log for one, while the apply thread goes on, and only then has Ratis take
 * note of it.
 */
public final class SnapshotTrigger {

    /** Makes one snapshot. */
    public interface Work {
        void makeSnapshot() throws IOException, InterruptedException;
    }

    /** An action that must not run during a snapshot. */
    public interface Change {
        void run() throws IOException;
    }

    /** Its monitor is held while a snapshot is made. */
    private final Work work;

    private final FatalHandler fatal;
    private final Thread thread;
    private final Object monitor = new Object();

    @GuardedBy("monitor")
    private boolean due;

    @GuardedBy("monitor")
    private boolean closed;

    public SnapshotTrigger(Work work, FatalHandler fatal) {
        this.work = work;
        this.fatal = fatal;
        this.thread = new Thread(this::run, "raft-snapshots");
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** There is enough log. Any thread. */
    public void due() {
        synchronized (monitor) {
            due = true;
            monitor.notifyAll();
        }
    }

    /** Runs {@code change} while no snapshot is being made; waits for one that is. */
    public void pauseFor(Change change) throws IOException {
        synchronized (work) {
            change.run();
        }
    }

    /** Makes a snapshot in the calling thread, after one that is in progress. Does nothing once this is stopped. */
    public void runNow(Work extra) throws IOException, InterruptedException {
        synchronized (work) {
            if (!isClosed()) {
                extra.makeSnapshot();
            }
        }
    }

    private void run() {
        try {
            while (awaitDue()) {
                synchronized (work) {
                    work.makeSnapshot();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (!isClosed()) {
                fatal.halt("the snapshot thread was interrupted", e);
            }
        } catch (Throwable t) {
            fatal.halt("could not create a snapshot", t);
        }
    }

    private boolean awaitDue() throws InterruptedException {
        synchronized (monitor) {
            while (!due && !closed) {
                monitor.wait();
            }
            due = false;
            return !closed;
        }
    }

    private boolean isClosed() {
        synchronized (monitor) {
            return closed;
        }
    }

    /** Waits for a snapshot in the making, so that the state can be closed afterwards. */
    public void stop() {
        synchronized (monitor) {
            closed = true;
            monitor.notifyAll();
        }
        RaftThreads.join(thread);
    }
}
