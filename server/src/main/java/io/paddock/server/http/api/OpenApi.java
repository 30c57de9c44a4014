package io.paddock.server.http.api;

import io.paddock.server.admin.monitor.JsonText;
import io.paddock.server.http.api.Parameter.Place;
import io.paddock.server.process.ProductVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Describes the operations in the format OpenAPI 3.0. */
final class OpenApi {

    private static final Map<String, Object> JSON =
            Map.of("application/json", Map.of("schema", Map.of("type", "object")));

    private OpenApi() {}

    static String document(List<ApiOperation> operations) {
        Map<String, Map<String, Object>> paths = new LinkedHashMap<>();
        for (ApiOperation described : operations) {
            paths.computeIfAbsent(described.template(), first -> new LinkedHashMap<>())
                    .put(described.method().toLowerCase(Locale.ROOT), operation(described));
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("openapi", "3.0.3");
        document.put("info", Map.of("title", "Paddock", "version", ProductVersion.release()));
        document.put("security", List.of(Map.of("password", List.of()), Map.of("certificate", List.of())));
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
            operation.put(
                    "requestBody",
                    Map.of(
                            "description", described.body().description(),
                            "content", Map.of(described.body().type(), Map.of())));
        }
        operation.put(
                "responses",
                Map.of(
                        "2XX", Map.of("description", described.replies()),
                        "default", Map.of("$ref", "#/components/responses/Failure")));
        return operation;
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
        fields.put("required", parameter.place() == Place.PATH);
        fields.put("description", parameter.description());
        fields.put("schema", schema);
        return fields;
    }

    private static Map<String, Object> components() {
        Map<String, Object> failure = new LinkedHashMap<>();
        failure.put("description", "ZooKeeper's name of the error, such as NoNode, and an explanation.");
        failure.put("content", JSON);
        Map<String, Object> components = new LinkedHashMap<>();
        components.put(
                "securitySchemes",
                Map.of(
                        "password", Map.of("type", "http", "scheme", "basic"),
                        "certificate", Map.of("type", "mutualTLS")));
        components.put("responses", Map.of("Failure", failure));
        return components;
    }
}
