package io.paddock.server.http.api;

import io.paddock.server.admin.monitor.JsonText;
import io.paddock.server.process.ProductVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Describes the operations in the format OpenAPI 3.0. */
final class OpenApi {

    private static final String ABOUT =
            "Reads and changes the znodes of a Paddock ensemble. With admin.needClientAuth=true, a client"
                    + " certificate replaces the password. A path may contain its slashes unencoded.";

    private static final Schema FAILURE = Schema.object(
            Schema.field("error", Schema.TEXT.meaning("ZooKeeper's name of the error, such as NoNode.")),
            Schema.field("message", Schema.TEXT),
            Schema.optional("step", Schema.INT.meaning("The step of a transaction that has failed, from 0 on.")),
            Schema.optional(
                    "zxid",
                    Schema.HEX.meaning("After the read of a missing znode: its creation follows this transaction.")),
            Schema.optional("history", Schema.HEX.meaning("The cluster ID to which the zxid belongs.")));

    private OpenApi() {}

    static String document(List<ApiOperation> operations) {
        Map<String, Map<String, Object>> paths = new LinkedHashMap<>();
        for (ApiOperation described : operations) {
            paths.computeIfAbsent(described.template(), first -> new LinkedHashMap<>())
                    .put(described.method().toLowerCase(Locale.ROOT), operation(described));
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("openapi", "3.0.3");
        document.put(
                "info",
                new TreeMap<>(Map.of("title", "Paddock", "version", ProductVersion.release(), "description", ABOUT)));
        // Relative to this document, so that it also holds below the path of a proxy.
        document.put("servers", List.of(Map.of("url", "..")));
        document.put("security", List.of(Map.of("password", List.of())));
        document.put("paths", paths);
        document.put("components", components());
        return JsonText.of(document).orElseThrow();
    }

    private static Map<String, Object> operation(ApiOperation described) {
        Map<String, Object> operation = new LinkedHashMap<>();
        operation.put("operationId", described.name());
        operation.put("summary", described.summary());
        operation.put(
                "parameters",
                described.parameters().stream().map(OpenApi::parameter).toList());
        if (!described.body().equals(ApiOperation.Body.NONE)) {
            ApiOperation.Body body = described.body();
            Map<String, Object> request = described(body.description(), Map.of(body.type(), body.schema()));
            request.put("required", body.type().equals(ApiNames.JSON));
            operation.put("requestBody", request);
        }
        ApiOperation.Replies replies = described.replies();
        Map<String, Object> responses = new TreeMap<>();
        replies.statuses()
                .forEach(status -> responses.put(
                        status.toString(),
                        status == Json.NOT_MODIFIED
                                ? described("Your copy is current.", Map.of())
                                : described(replies.description(), replies.content())));
        List.of("4XX", "default")
                .forEach(status -> responses.put(status, Map.of("$ref", "#/components/responses/Failure")));
        operation.put("responses", responses);
        return operation;
    }

    private static Map<String, Object> described(String description, Map<String, Schema> schemas) {
        Map<String, Object> content = new TreeMap<>();
        schemas.forEach((type, schema) -> content.put(type, Map.of("schema", schema.fields())));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("description", description);
        if (!content.isEmpty()) {
            fields.put("content", content);
        }
        return fields;
    }

    private static Map<String, Object> parameter(Parameter parameter) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", parameter.type().schema());
        if (!parameter.choices().isEmpty()) {
            schema.put("enum", parameter.choices());
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", parameter.text());
        fields.put("in", parameter.place().name().toLowerCase(Locale.ROOT));
        fields.put("required", parameter.isRequired());
        fields.put("description", parameter.description());
        fields.put("schema", schema);
        return fields;
    }

    private static Map<String, Object> components() {
        Map<String, Schema> all = new TreeMap<>(Map.of("Failure", FAILURE));
        ZnodeSchemas.addTo(all);
        PastRoutes.addSchemasTo(all);
        EnsembleSchemas.addTo(all);
        SubtreeRoutes.addSchemasTo(all);
        PlanRoutes.addSchemasTo(all);
        TenantRoutes.addSchemasTo(all);
        Map<String, Object> schemas = new TreeMap<>();
        all.forEach((name, schema) -> schemas.put(name, schema.fields()));
        Map<String, Object> components = new LinkedHashMap<>();
        components.put("securitySchemes", Map.of("password", new TreeMap<>(Map.of("type", "http", "scheme", "basic"))));
        components.put(
                "responses",
                Map.of(
                        "Failure",
                        described("The request has failed.", Map.of(ApiNames.JSON, Schema.named("Failure")))));
        components.put("schemas", schemas);
        return components;
    }
}
