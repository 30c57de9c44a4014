package io.paddock.raft.adversary;

/** A property that has failed, and a description of the event. */
record Violation(Property property, String event) {

    @Override
    public String toString() {
        return property + ": " + event;
    }
}
