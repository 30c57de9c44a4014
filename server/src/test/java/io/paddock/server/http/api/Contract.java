package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Compares requests and replies with the OpenAPI document. Unlike a client, it accepts no field that the document lacks. */
final class Contract {
    static final ObjectMapper JSON = new ObjectMapper();

    private static final SchemaRegistry REGISTRY = SchemaRegistry.withDialect(Dialect.builder(Dialects.getOpenApi30())
            .keyword(new NonValidationKeyword("components"))
            .build());

    private final Routes routes = new Routes();
    private final JsonNode document;
    private final Map<JsonNode, Schema> schemas = new ConcurrentHashMap<>();

    Contract() throws IOException {
        document = JSON.readTree(OpenApi.document(routes.operations()));
        document.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
    }

    /** Fails unless the document allows this reply, and also the body of a request that has succeeded. */
    void check(HttpResponse<String> reply, byte[] sent) throws IOException {
        if (reply.uri().getPath().equals(Routes.DOCUMENT)) {
            return;
        }
        JsonNode response = document.at("/components/responses/Failure");
        if (reply.statusCode() < 400) {
            JsonNode operation = operationOf(reply);
            response = operation.path("responses").path(String.valueOf(reply.statusCode()));
            assertThat(response.isObject()).as("%s is documented", reply).isTrue();
            JsonNode body = operation.at("/requestBody/content/application~1json/schema");
            if (body.isObject()) {
                check(body, JSON.readTree(sent));
            }
        }
        if (!response.has("content")) {
            assertThat(reply.body()).isEmpty();
            return;
        }
        String type = reply.headers().firstValue("content-type").orElse("none");
        assertThat(response.get("content").has(type))
                .as("%s may have the type %s", reply, type)
                .isTrue();
        if (type.equals(ApiNames.JSON)) {
            check(response.get("content").get(type).get("schema"), JSON.readTree(reply.body()));
        }
    }

    private JsonNode operationOf(HttpResponse<String> reply) {
        try {
            ApiOperation found =
                    routes.find(reply.request().method(), reply.uri().getPath()).operation();
            return document.get("paths")
                    .get(found.template())
                    .get(found.method().toLowerCase(Locale.ROOT));
        } catch (Failure unknown) {
            throw new AssertionError(reply + " is not documented", unknown);
        }
    }

    private void check(JsonNode schema, JsonNode value) {
        assertThat(schemas.computeIfAbsent(schema, this::compiled).validate(value))
                .as("differences of %s from %s", value, schema)
                .isEmpty();
    }

    private Schema compiled(JsonNode schema) {
        ObjectNode whole = JSON.createObjectNode();
        whole.set("components", document.get("components"));
        whole.putArray("allOf").add(schema);
        return REGISTRY.getSchema(whole);
    }
}
