package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Step;
import java.io.IOException;
import java.util.OptionalInt;

/** A script that may be too long for the heap. It was verified when it was opened, and can be read repeatedly. */
public interface Traffic {
    /** Describes its origin and size. */
    String description();

    /** Passes on the same steps at each call. */
    void forEach(Sink sink) throws IOException, InterruptedException;

    /** Receives steps. */
    @FunctionalInterface
    interface Sink {
        /** {@code outcome} is the error code, or 0, that each request of the step had originally, if that is known. */
        void accept(Step step, OptionalInt outcome) throws IOException, InterruptedException;
    }
}
