package io.paddock.cluster.faults.stall;

import java.io.IOException;

/** Stops one thing, any number of times. Owned by one thread at a time. */
interface Obstruction extends AutoCloseable {
    /** Stops the thing. */
    void begin() throws IOException, InterruptedException;

    /** Lets it continue. */
    void end() throws IOException, InterruptedException;

    /** Releases resources, after the last {@link #end}. */
    @Override
    default void close() {}

    static Obstruction of(Step begin, Step end) {
        return new Obstruction() {
            @Override
            public void begin() throws IOException, InterruptedException {
                begin.run();
            }

            @Override
            public void end() throws IOException, InterruptedException {
                end.run();
            }
        };
    }

    /** Begins or ends an obstruction. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException, InterruptedException;
    }
}
