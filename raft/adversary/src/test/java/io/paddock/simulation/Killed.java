package io.paddock.simulation;

/** Ends a thread of a killed process. Further actions of the thread have no effect. */
final class Killed extends Error {
    private static final long serialVersionUID = 1;

    Killed() {
        super("the process was killed", null, false, false);
    }
}
