package io.paddock.raft.ratis;

/** Ends this module's own threads. */
public final class RaftThreads {
    private RaftThreads() {}

    /** Waits for the end of a thread that was asked to end; an interrupt is kept for later. */
    public static void join(Thread thread) {
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
