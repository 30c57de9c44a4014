package io.paddock.cluster.bench.load;

/**
 * The requests that one session sends. Owned by the loop's thread, which asks for a request whenever the session may
 * send one.
 */
interface Work {
    /** No requests. */
    Work NONE = (out, xid) -> Kind.NOTHING;

    /** Returns work that consists of one request, which is not measured. */
    static Work once(Sender sender) {
        return new Work() {
            private boolean isSent;

            @Override
            public Kind next(RequestBuffer out, int xid) {
                if (isSent) {
                    return Kind.NOTHING;
                }
                isSent = true;
                sender.send(out, xid);
                return Kind.OTHER;
            }
        };
    }

    /** Writes a request with this xid. */
    @FunctionalInterface
    interface Sender {
        void send(RequestBuffer out, int xid);
    }

    /**
     * Writes the next request with this xid and returns how to count it, or {@link Kind#NOTHING} if there is no
     * request.
     */
    Kind next(RequestBuffer out, int xid);

    /**
     * Handles a reply.
     *
     * @param error the error code, or 0
     * @param bytes the length of the reply, including its header
     */
    default void replied(Kind kind, int error, int bytes) {}

    /** Handles a watch event. */
    default void notified() {}

    /** Handles a new connection of the session. Requests that were in flight on the previous connection are lost. */
    default void opened(LoadSession session) {}

    /** Handles the end of the session, after {@link LoadSession#end}. */
    default void ended(LoadSession session) {}
}
