package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.admin.clients.LimitReport;
import io.paddock.server.client.ClientGate;
import io.paddock.server.client.limit.ActiveLimits;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.client.limit.Pace;
import io.paddock.server.http.transport.HttpReply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operations on the limits for users and address ranges, and the effect of those on callers. */
final class ClientLimits {
    static final String PATH = "/v1/limits";

    /** A slowed caller can always keep its lease, and end the limit if it is an operator. */
    private static final Set<String> NEVER_SLOWED =
            Set.of("renewLease", "closeLease", "releaseLock", "readLogin", "listLimits", "deleteLimit");

    private ClientLimits() {}

    /** Fails if a limit does not admit this request. It does not wait, because it would occupy a connection meanwhile. */
    static void check(ClientGate gate, Caller caller, String operation, int bytes) throws Failure {
        Optional<Pace> pace = checkBlock(gate, caller);
        if (pace.isEmpty()) {
            return;
        }
        ClientLimit limit = pace.get().limit();
        if (!NEVER_SLOWED.contains(operation) && !pace.get().admit(bytes, System.nanoTime())) {
            throw new Failure(
                    Failure.BUSY,
                    Failure.nameOf(ErrorCode.THROTTLED_OP),
                    "an operator has limited the requests of " + limit.client().text() + " to " + limit.rate()
                            + " per second; retry later");
        }
    }

    /** Fails if an operator has blocked the caller. Otherwise, returns the pace that slows it, if any. */
    static Optional<Pace> checkBlock(ClientGate gate, Caller caller) throws Failure {
        ActiveLimits active = gate.activeLimits();
        Optional<Pace> pace = active.isEmpty() ? Optional.empty() : active.paceOf(caller.identities(gate));
        if (pace.isPresent() && pace.get().limit().isBlock()) {
            throw new Failure(
                    403,
                    "Blocked",
                    "an operator has blocked " + pace.get().limit().client().text());
        }
        return pace;
    }

    static HttpReply list(Exchange exchange) throws Failure {
        if (!exchange.isTrusted()) {
            throw Rights.noOperator();
        }
        LimitReport report = exchange.overview().limits().get();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("limits", report.rows().stream().map(ClientLimits::row).toList());
        fields.put("silentServers", report.silentServers());
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> row(LimitReport.Row row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("client", row.limit().client().text());
        fields.put("rate", row.limit().rate());
        fields.put("until", row.limit().untilMs() == 0 ? null : row.limit().untilMs());
        fields.put("connections", row.connections());
        return fields;
    }

    static HttpReply put(Exchange exchange) throws Failure {
        JsonFields body = exchange.json();
        String client = legal(body.text("client").orElse(""));
        long rate = body.number("rate", 0, ClientLimit.RATE_MAX)
                .orElseThrow(() -> Failure.badRequest("rate is missing; 0 blocks the client"));
        String expiry = body.number("seconds", 1, ClientLimit.SECONDS_MAX)
                .map(seconds -> " seconds=" + seconds)
                .orElse("");
        body.end();
        return send(exchange, "limit", "rate=" + rate + expiry + " " + client);
    }

    static HttpReply delete(Exchange exchange) throws Failure {
        return send(
                exchange, "removed-limit", legal(exchange.text(Parameter.CLIENT).orElse("")));
    }

    private static String legal(String client) throws Failure {
        return ClientName.parse(client)
                .orElseThrow(() ->
                        Failure.badRequest("client must be digest:USER, sasl:USER, x509:SUBJECT or ip:ADDRESS[/BITS]"))
                .text();
    }

    private static HttpReply send(Exchange exchange, String request, String argument) throws Failure {
        ErrorCode error = exchange.callAll(List.of(Ensemble.operation(request, argument)))
                .get(0)
                .error();
        String name = Failure.nameOf(error);
        return switch (error) {
            case OK -> Json.NO_CONTENT;
            case NO_AUTH -> throw Rights.noOperator();
            case NO_NODE -> throw new Failure(404, name, "there is no limit for this client");
            case INVALID_ACL ->
                throw new Failure(
                        Failure.CONFLICT,
                        name,
                        "this would block you too; slow the client instead, or log in as a user in paddock.operators");
            case QUOTA_EXCEEDED ->
                throw Failure.badRequest("there are already " + ClientLimit.COUNT_MAX + " limits; remove one first");
            case NODE_EXISTS ->
                throw new Failure(Failure.CONFLICT, name, "old data has a znode /zookeeper/paddock; delete it first");
            default -> throw Failure.of(error);
        };
    }
}
