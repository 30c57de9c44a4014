package io.paddock.server.metrics;

/**
 * Says that a server has had to hold clients back.
 *
 * @param tenant the name of their tenant, or empty for all clients that belong to none
 */
public record Flood(Cause cause, String tenant) {
    /** Why a server holds clients back. Servers exchange these names. */
    public enum Cause {
        /** The store could not follow the writes. That is only so after a long flood, so one pause proves it. */
        WRITES(1),
        /** For a second, a connection had more requests than a turn answers. So has an application that fills its cache, briefly. */
        REQUESTS(10),
        /** A tenant has used up its rate. */
        RATE(10);

        private final int secondsMin;

        Cause(int secondsMin) {
            this.secondsMin = secondsMin;
        }

        /** Returns in how many seconds the cause must occur before it is a flood. */
        int secondsMin() {
            return secondsMin;
        }
    }
}
