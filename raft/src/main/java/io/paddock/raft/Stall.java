package io.paddock.raft;

import java.util.OptionalInt;

/**
 * Why this server does not serve while the ensemble goes on.
 *
 * @param cause what does not work
 * @param leader the leader, if this server knows it
 * @param lastedMs the time since this server stopped serving
 */
public record Stall(Cause cause, OptionalInt leader, long lastedMs) {

    /** The step at which a server is left behind. */
    public enum Cause {
        /** Entries wait for this server's log. */
        DISK("this server's disk has stalled"),
        /** Committed entries wait to be applied. */
        APPLY("this server does not apply the committed entries"),
        /** The leader's entries or heartbeats do not arrive. */
        NO_ENTRIES("this server does not receive the committed entries"),
        /** The leader's peer port does not answer. */
        LEADER_LINK("this server does not reach the leader's peer port"),
        /** The threads that forward writes and report sessions do not run. */
        OWN_THREADS("this server does not forward writes or report sessions");

        private final String text;

        Cause(String text) {
            this.text = text;
        }

        /** Returns a clause for the log. */
        public String text() {
            return text;
        }
    }
}
