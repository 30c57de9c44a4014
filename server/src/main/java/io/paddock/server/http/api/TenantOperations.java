package io.paddock.server.http.api;

import io.paddock.clients.SessionClient;
import io.paddock.clients.TenantRequest;
import io.paddock.clients.TenantRow;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The operations on tenants. They send the same requests as the shell. */
final class TenantOperations {
    private static final String READING = OperatorPaths.ROOT + "/tenants/";

    private TenantOperations() {}

    static HttpReply list(Exchange exchange) throws Failure, IOException {
        List<String> lines =
                lines(exchange, "after=" + exchange.text(Parameter.AFTER).orElse(""));
        List<TenantRow> rows = values(lines, "tenant").map(TenantRow::parse).toList();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("mode", values(lines, "mode").findFirst().orElseThrow());
        fields.put("tenants", rows.stream().map(TenantOperations::fields).toList());
        fields.put("next", rows.size() == TenantRow.PAGE ? rows.getLast().name() : null);
        return Json.reply(200, fields, Map.of());
    }

    static HttpReply read(Exchange exchange) throws Failure, IOException {
        List<String> lines = lines(exchange, "name=" + exchange.name());
        TenantRow row = values(lines, "tenant")
                .map(TenantRow::parse)
                .findFirst()
                .orElseThrow(() -> new Failure(404, Failure.nameOf(ErrorCode.NO_NODE), "there is no such tenant"));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("tenant", fields(row));
        fields.put("rules", values(lines, "rule").map(TenantOperations::rule).toList());
        fields.put(
                "connections",
                values(lines, "connections").mapToInt(Integer::parseInt).sum());
        fields.put(
                "oldConnections",
                values(lines, "old.connections").mapToInt(Integer::parseInt).sum());
        fields.put(
                "oldClients", values(lines, "old").map(TenantOperations::client).toList());
        fields.put(
                "silentServers", values(lines, "silent").map(Integer::valueOf).toList());
        return Json.reply(200, fields, Map.of());
    }

    private static Map<String, Object> fields(TenantRow row) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", row.name());
        fields.put("login", row.login());
        fields.put("root", row.root());
        fields.put("nodes", row.nodes());
        fields.put("nodesMax", row.nodesMax() < 0 ? null : row.nodesMax());
        fields.put("bytes", row.bytes());
        fields.put("bytesMax", row.bytesMax() < 0 ? null : row.bytesMax());
        fields.put("rate", row.rate() < 0 ? null : row.rate());
        fields.put("rotating", row.isRotating());
        return fields;
    }

    private static Map<String, Object> rule(String line) {
        String[] words = line.split("\t", 3);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", words[2]);
        fields.put("permissions", words[1]);
        fields.put("line", words[0].equals("0") ? null : Integer.valueOf(words[0]));
        return fields;
    }

    private static Map<String, Object> client(String line) {
        String[] words = line.split(" ", 2);
        SessionClient client = SessionClient.parse(words[1]);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session", Json.hex(client.session()));
        fields.put("server", Integer.valueOf(words[0]));
        fields.put("address", client.address());
        return fields;
    }

    static HttpReply add(Exchange exchange) throws Failure, IOException {
        JsonFields body = exchange.json();
        TenantRequest request = withLimits(TenantRequest.of("add", exchange.name()), body);
        for (String key : List.of("root", "subject", "sasl")) {
            Optional<String> value = body.text(key);
            request = value.isPresent() ? request.with(key, value.get()) : request;
        }
        boolean keepsPassword = body.flag("keepPassword");
        boolean needsPassword = !keepsPassword && !body.has("subject") && !body.has("sasl");
        return sendWithPassword(
                exchange, keepsPassword ? request.with("keep-password", "true") : request, body, needsPassword);
    }

    static HttpReply rotate(Exchange exchange) throws Failure, IOException {
        return sendWithPassword(exchange, TenantRequest.of("rotate", exchange.name()), exchange.json(), true);
    }

    private static HttpReply sendWithPassword(
            Exchange exchange, TenantRequest request, JsonFields body, boolean needsPassword)
            throws Failure, IOException {
        Optional<String> given = body.text("password");
        boolean isNow = body.flag("now");
        body.end();
        String generated = needsPassword && given.isEmpty() ? TenantRequest.newPassword() : "";
        send(exchange, (isNow ? request.with("now", "true") : request).withPassword(given.orElse(generated)));
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("name", request.name()));
        if (!generated.isEmpty()) {
            fields.put("password", generated);
        }
        return Json.reply(201, fields, Map.of());
    }

    static HttpReply set(Exchange exchange) throws Failure, IOException {
        JsonFields body = exchange.json();
        TenantRequest request = withLimits(TenantRequest.of("set", exchange.name()), body);
        body.end();
        return send(exchange, request);
    }

    private static TenantRequest withLimits(TenantRequest plain, JsonFields body) throws Failure {
        TenantRequest request = plain;
        for (String field : List.of("nodesMax", "bytesMax", "rate")) {
            if (body.has(field)) {
                String value = body.isNull(field)
                        ? "none"
                        : String.valueOf(body.number(field, 1, Long.MAX_VALUE).orElseThrow());
                request = request.with(field.replace("Max", ""), value);
            }
        }
        for (Object grant : body.list("grants")) {
            if (!(grant instanceof String text)) {
                throw Failure.badRequest("each grant must be a string such as /config/shop*:r");
            }
            request = request.with("grant", text);
        }
        return request;
    }

    static HttpReply finish(Exchange exchange) throws Failure, IOException {
        return send(
                exchange,
                TenantRequest.of("finish", exchange.name()).with("now", String.valueOf(exchange.flag(Parameter.NOW))));
    }

    static HttpReply remove(Exchange exchange) throws Failure, IOException {
        return send(
                exchange,
                TenantRequest.of("remove", exchange.name())
                        .with("delete-data", String.valueOf(exchange.flag(Parameter.DELETE_DATA))));
    }

    private static HttpReply send(Exchange exchange, TenantRequest request) throws Failure, IOException {
        ErrorCode error = ErrorCode.NOT_EMPTY;
        while (error == ErrorCode.NOT_EMPTY) {
            error = exchange.callAll(List.of(Ensemble.operation("tenant", request.text())))
                    .get(0)
                    .error();
        }
        if (error == ErrorCode.OK) {
            return Json.NO_CONTENT;
        }
        if (error == ErrorCode.NO_AUTH) {
            throw Rights.noOperator();
        }
        Failure plain = Failure.of(error);
        String reason = String.join(" ", lines(exchange, "refusal=" + request.id()));
        throw reason.isEmpty() ? plain : new Failure(plain.status(), plain.error(), reason);
    }

    private static List<String> lines(Exchange exchange, String argument) throws Failure, IOException {
        Reply reply = exchange.callAll(List.of(new Call.GetData(READING + argument, false)))
                .get(0);
        if (reply.error() != ErrorCode.OK) {
            throw reply.error() == ErrorCode.NO_AUTH ? Rights.noOperator() : Failure.of(reply.error());
        }
        return new String(reply.data().array(), StandardCharsets.UTF_8).lines().toList();
    }

    private static Stream<String> values(List<String> lines, String key) {
        return lines.stream().filter(line -> line.startsWith(key + "=")).map(line -> line.substring(key.length() + 1));
    }
}
