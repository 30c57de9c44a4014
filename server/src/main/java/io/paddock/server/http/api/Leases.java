package io.paddock.server.http.api;

import io.paddock.command.Command;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;

/** The operations on leases. */
final class Leases {

    private static final int TIMEOUT_MS = 30_000;

    private Leases() {}

    static HttpReply open(Exchange exchange) throws Failure {
        int timeoutMs = exchange.number(Parameter.TIMEOUT, 1, Integer.MAX_VALUE)
                .map(Long::intValue)
                .orElse(TIMEOUT_MS);
        exchange.renewLease();
        Lease lease = exchange.openLease(timeoutMs);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("lease", lease.token());
        fields.put("timeout", lease.timeoutMs());
        fields.put("session", Json.hex(lease.session()));
        return Json.reply(201, fields, Map.of());
    }

    /** Sends a sync, which fails if the session has expired. */
    static HttpReply renew(Exchange exchange) throws Failure {
        Lease lease = exchange.lease();
        exchange.call(new Call.Sync(Bytes.EMPTY));
        return Json.reply(200, Map.of("timeout", lease.timeoutMs()), Map.of());
    }

    static HttpReply close(Exchange exchange) throws Failure {
        exchange.lease();
        exchange.call(new Call.Write(new Command.CloseSession()));
        return Json.NO_CONTENT;
    }
}
