package io.paddock.simulation;

/** The state of a simulated thread. */
final class SimulatedThread {

    /** Whether a thread can run, or what it waits for. */
    enum State {
        /** It runs, or could. */
        RUNNABLE,
        /** It waits for a monitor. */
        ENTERING,
        /** It can be unparked. */
        PARKED,
        /** It can be notified, or be interrupted. */
        WAITING,
        ENDED
    }

    final Thread thread;
    final SimulatedProcess process;
    State state = State.RUNNABLE;
    /** The permit of {@link java.util.concurrent.locks.LockSupport}. */
    boolean hasPermit;

    boolean hasBegun;
    boolean isInterrupted;
    /** Its process was killed. */
    boolean isKilled;

    /** It runs {@link Simulation#quietly}. */
    boolean isQuiet;

    int pins;
    /** How often it has blocked. A time-out wakes it only if this has not changed. */
    long blocks;
    /** Grows with its calls to the simulation since it was killed. */
    int stepsWhenKilled;

    SimulatedThread(Thread thread, SimulatedProcess process) {
        this.thread = thread;
        this.process = process;
    }

    @Override
    public String toString() {
        return process + "/" + thread.getName();
    }
}
