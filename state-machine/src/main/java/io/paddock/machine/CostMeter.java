package io.paddock.machine;

import io.paddock.command.FormatFeature;

/**
 * Adds up the {@link Cost} of an entry and of its current request. In formats before {@link FormatFeature#COST_LIMITS} it reports no
 * limit as reached. Only for the apply thread.
 */
final class CostMeter {

    private boolean isEnforced;
    private long entry;
    private long reached;

    void beginEntry(int format) {
        isEnforced = FormatFeature.COST_LIMITS.isIn(format);
        entry = 0;
    }

    void beginRequest() {
        reached = 0;
    }

    /** Adds a cost that the length of the request bounds. */
    void addListed(long cost) {
        entry += cost;
    }

    /** Adds a cost that depends on the state. */
    void addReached(long cost) {
        entry += cost;
        reached += cost;
    }

    /** Returns how much more the request may reach. */
    long requestLeft() {
        return isEnforced ? Cost.REQUEST_MAX - reached : Long.MAX_VALUE;
    }

    boolean isRequestOver() {
        return requestLeft() < 0;
    }

    boolean isEntryFull() {
        return isEnforced && entry >= Cost.ENTRY_MAX;
    }

    /** Returns the cost of the entry so far. */
    long entry() {
        return entry;
    }
}
