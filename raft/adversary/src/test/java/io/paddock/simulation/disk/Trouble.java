package io.paddock.simulation.disk;

import io.paddock.simulation.Gate;
import io.paddock.simulation.Simulation;
import java.io.IOException;

/** Simulates the faults of a disk. */
public final class Trouble {

    private static final double LONG_TAIL = 6;
    private static final long THAW_LOOK_NANOS = 100_000_000;

    private long flushNanosMin = 50_000;
    private long flushNanosMax = 5_000_000;
    private int writesUntilHalt = -1;
    private int writesUntilFailure = -1;
    private boolean hasFailed;
    private boolean isFrozen;
    private Runnable halt = () -> {};

    /** Sets how long a flush takes. */
    public void delay(long nanosMin, long nanosMax) {
        flushNanosMin = nanosMin;
        flushNanosMax = nanosMax;
    }

    /** Lets every change wait until {@link #end}. */
    public void freeze() {
        isFrozen = true;
    }

    /** Runs {@code action} and halts the process after this many changes. */
    public void haltAfter(int writes, Runnable action) {
        writesUntilHalt = writes;
        halt = action;
    }

    /** Makes one change fail after this many others. */
    public void failAfter(int writes) {
        writesUntilFailure = writes;
    }

    /** Whether a change has failed since {@link #end}. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Ends all faults. */
    public void end() {
        hasFailed = false;
        isFrozen = false;
        writesUntilHalt = -1;
        writesUntilFailure = -1;
        delay(50_000, 5_000_000);
    }

    long flushNanos(Simulation simulation) {
        return flushNanosMin
                + (long) ((flushNanosMax - flushNanosMin)
                        * Math.pow(simulation.random().nextDouble(), LONG_TAIL));
    }

    /** Called before each change of the disk. */
    void check(Simulation simulation, String what) throws IOException {
        simulation.point();
        while (isFrozen) {
            simulation.await(new Gate(), THAW_LOOK_NANOS);
        }
        if (writesUntilHalt >= 0 && writesUntilHalt-- == 0) {
            halt.run();
            simulation.halt("the power is lost before this: " + what);
        }
        if (writesUntilFailure >= 0 && writesUntilFailure-- == 0) {
            hasFailed = true;
            throw new IOException("Input/output error");
        }
    }
}
