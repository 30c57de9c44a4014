package io.paddock.server.http.api;

import io.paddock.server.http.transport.HttpReply;
import java.io.IOException;

/**
 * An operation of the API, and the code that executes it. The handler runs on a virtual thread, and may wait.
 *
 * @param onlyWrites whether the handler just sends writes in the caller's session, and returns a short reply
 */
record Route(ApiOperation operation, Handler handler, boolean onlyWrites) {

    Route(ApiOperation operation, Handler handler) {
        this(operation, handler, false);
    }

    /** Returns a route that {@link #onlyWrites}. */
    static Route ofWrite(ApiOperation operation, Handler handler) {
        return new Route(operation, handler, true);
    }

    /** Executes an operation. */
    interface Handler {
        HttpReply answer(Exchange exchange) throws Failure, IOException;
    }
}
