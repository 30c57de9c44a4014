package io.paddock.simulation.boot;

/** Replaces {@code synchronized} and the related methods of {@link Object}. */
public final class Monitors {

    private Monitors() {}

    public static void enter(Object monitor) {
        Machine machine = Turn.mine();
        if (machine != null) {
            machine.enter(monitor);
        }
    }

    public static void exit(Object monitor) {
        Machine machine = Turn.mine();
        if (machine != null) {
            machine.exit(monitor);
        }
    }

    public static void wait(Object monitor) throws InterruptedException {
        wait(monitor, 0L);
    }

    public static void wait(Object monitor, long ms) throws InterruptedException {
        Machine machine = Turn.mine();
        if (machine == null) {
            throw new IllegalMonitorStateException("only simulated threads have monitors here");
        }
        machine.wait(monitor, ms == 0 ? -1 : Threads.nanos(ms, 0));
    }

    public static void wait(Object monitor, long ms, int nanos) throws InterruptedException {
        wait(monitor, nanos > 0 ? ms + 1 : ms);
    }

    public static void notify(Object monitor) {
        Machine machine = Turn.mine();
        if (machine != null) {
            machine.notify(monitor, false);
        }
    }

    public static void notifyAll(Object monitor) {
        Machine machine = Turn.mine();
        if (machine != null) {
            machine.notify(monitor, true);
        }
    }
}
