package io.paddock.simulation.boot;

/** Replaces {@link System}; each method replaces the one of the same name. */
public final class Systems {

    private Systems() {}

    public static long nanoTime() {
        Machine machine = Turn.mine();
        return machine == null ? System.nanoTime() : machine.nanoTime();
    }

    public static long currentTimeMillis() {
        Machine machine = Turn.mine();
        return machine == null ? System.currentTimeMillis() : machine.currentTimeMillis();
    }

    public static void exit(int status) {
        Machine machine = Turn.mine();
        if (machine == null) {
            System.exit(status);
        } else {
            machine.exitProcess(status);
        }
    }
}
