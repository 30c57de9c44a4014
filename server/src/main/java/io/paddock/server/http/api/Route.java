package io.paddock.server.http.api;

import io.paddock.server.http.transport.HttpReply;
import java.io.IOException;

/** An operation of the API, and the code that executes it. */
record Route(ApiOperation operation, Handler handler) {

    /** Executes an operation. */
    interface Handler {
        HttpReply answer(Exchange exchange) throws Failure, IOException;
    }
}
