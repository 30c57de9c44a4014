package io.paddock.server.http.transport;

import java.util.Map;
import java.util.function.Consumer;

/** Answers the requests of a port. Thread-safe. */
public interface HttpService {

    /**
     * Limits of a port.
     *
     * @param ownBodyLimits the paths whose bodies have another limit
     */
    record Limits(int connectionsMax, int bodyBytesMax, Map<String, Integer> ownBodyLimits) {
        /** Operators need few connections and send no long requests. */
        public static final Limits OPERATORS = new Limits(100, 1 << 16);

        /** Creates limits that are the same for all paths. */
        public Limits(int connectionsMax, int bodyBytesMax) {
            this(connectionsMax, bodyBytesMax, Map.of());
        }
    }

    /** Returns the limits that this service needs. */
    default Limits limits() {
        return Limits.OPERATORS;
    }

    /** Returns whether a POST to this path gets a {@link StreamedBody}, to which no limit applies. */
    default boolean streamsBodyAt(String path) {
        return false;
    }

    /**
     * Answers a request. Does not block.
     *
     * @param then called once, by any thread, also after a failure
     * @throws java.util.concurrent.RejectedExecutionException if the server is stopping
     */
    void answer(HttpRequest request, Consumer<HttpReply> then);
}
