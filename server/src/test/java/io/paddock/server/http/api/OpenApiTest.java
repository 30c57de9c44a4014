package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class OpenApiTest {
    private final String document = OpenApi.document(new Routes().operations());

    @Test
    void swaggerParserFindsNoFaultInTheDocument() {
        SwaggerParseResult result = new OpenAPIV3Parser().readContents(document, List.of(), new ParseOptions());

        assertThat(result.getMessages()).isEmpty();
        assertThat(result.getOpenAPI().getPaths()).containsKey("/v1/znodes/{path}");
    }

    @Test
    void everyReplyWithABodyHasASchemaAndEveryReferenceATarget() throws IOException {
        JsonNode all = Contract.JSON.readTree(document);

        assertThat(all.findValuesAsString("$ref"))
                .allMatch(target -> all.at(target.substring(1)).isObject());
        all.get("paths")
                .findValues("responses")
                .forEach(responses -> responses.propertyNames().forEach(status -> {
                    if (status.matches("20[0-3]")) {
                        assertThat(responses.get(status).path("content"))
                                .isNotEmpty()
                                .allMatch(type -> type.has("schema"));
                    }
                }));
    }
}
