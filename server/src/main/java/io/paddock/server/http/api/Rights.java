package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rights of the caller beyond ACLs. The server determines them as for every other client. */
record Rights(boolean isSuper, boolean isOperator, boolean isTrusted, boolean allowsSnapshots, boolean allowsRestores) {

    private static final String PATH = "/zookeeper/paddock/rights";

    static Rights of(Exchange exchange) throws Failure, IOException {
        byte[] text = exchange.call(new Call.GetData(PATH, false)).data().array();
        List<String> lines = new String(text, StandardCharsets.UTF_8).lines().toList();
        return new Rights(
                lines.contains("super=true"),
                lines.contains("operator=true"),
                lines.contains("trusted=true"),
                lines.contains("snapshot.enabled=true"),
                lines.contains("restore.enabled=true"));
    }

    static HttpReply describe(Exchange exchange) throws Failure, IOException {
        Rights rights = of(exchange);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("super", rights.isSuper);
        fields.put("operator", rights.isOperator);
        fields.put("trusted", rights.isTrusted);
        fields.put("snapshotEnabled", rights.allowsSnapshots);
        fields.put("restoreEnabled", rights.allowsRestores);
        fields.put("ttlEnabled", exchange.server().gate().rules().hasExtendedTypes());
        fields.put("raisesSequences", true);
        exchange.lastingPassword().ifPresent(password -> fields.put("password", password));
        return Json.reply(200, fields, Map.of());
    }

    /** Returns the failure of a caller that is no operator. */
    static Failure noOperator() {
        return refusal(
                "only operators may do this; log in as the super user, or as a user in paddock.operators, or with the file operator-secret in dataDir");
    }

    /** Returns why the server refuses to save a backup for the caller. */
    Failure noBackup() {
        return allowsSnapshots ? noOperator() : refusal("admin.snapshot.enabled is false on this server");
    }

    private static Failure refusal(String message) {
        return new Failure(403, Failure.nameOf(ErrorCode.NO_AUTH), message);
    }
}
