package io.paddock.ratis.server.impl;

import io.paddock.ratis.protocol.exceptions.ServerNotReadyException;
import org.slf4j.Logger;

/** A request that arrives while the server starts or closes is no error: its sender repeats it. */
final class LateRequest {
    private LateRequest() {}

    static void errorUnlessLate(Logger log, String format, Object[] arguments) {
        if (arguments[arguments.length - 1] instanceof ServerNotReadyException) {
            log.debug(format, arguments);
        } else {
            log.error(format, arguments);
        }
    }
}
