package io.paddock.raft;

/**
 * A leader that was alive, and that this server has helped to replace.
 *
 * @param server its id
 * @param failure what this server had noticed
 * @param agoMs the time since then
 */
public record ReplacedLeader(int server, Failure failure, long agoMs) {

    /** How a leader fails without dying. */
    public enum Failure {
        /** It does not answer on one of its ports. */
        UNREACHABLE("is silent on one of its ports"),
        /** Writes wait for it. */
        NO_COMMITS("commits nothing");

        private final String text;

        Failure(String text) {
            this.text = text;
        }

        /** Returns a predicate for the log. */
        public String text() {
            return text;
        }
    }
}
