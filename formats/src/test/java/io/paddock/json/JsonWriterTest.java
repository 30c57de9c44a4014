package io.paddock.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
    private final JsonWriter writer = new JsonWriter(c -> c == '\t' || c == 'ü', c -> "<" + (int) c + ">");

    @Test
    void eachLayoutHasItsSpacesAndLineEnds() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("a", List.of(1, Map.of()));
        value.put("b", List.of());

        assertThat(writer.text(value, JsonLayout.COMPACT)).isEqualTo("{\"a\":[1,{}],\"b\":[]}");
        assertThat(writer.text(value, JsonLayout.INDENTED))
                .isEqualTo("{\n  \"a\": [\n    1,\n    {}\n  ],\n  \"b\": []\n}");
        assertThat(writer.text(value, JsonLayout.ZOOKEEPER)).isEqualTo("{\n  \"a\" : [ 1, { } ],\n  \"b\" : [ ]\n}");
    }

    @Test
    void namesAndLongTextsHaveTheCallersEscapesAndThoseOfJson() {
        String text = "\"ü\t\né\\".repeat(3_000);
        String escaped = "\\\"<252><9>\\né\\\\".repeat(3_000);

        assertThat(writer.text(Map.of(text, text), JsonLayout.COMPACT))
                .isEqualTo("{\"" + escaped + "\":\"" + escaped + "\"}");
    }

    @Test
    void aFlatObjectLooksLikeAMapInEachLayout() {
        JsonWriter.FlatObject flat = (text, before, colon) -> text.append(before + "\"n\"" + colon + 1);
        Map<String, Integer> map = Map.of("n", 1);

        for (JsonLayout layout : JsonLayout.values()) {
            assertThat(writer.text(Map.of("a", List.of(flat, Map.of("b", flat), flat)), layout))
                    .isEqualTo(writer.text(Map.of("a", List.of(map, Map.of("b", map), map)), layout));
        }
    }

    @Test
    void theLimitOfTheLengthIsExactAndCountsEscapes() {
        assertThat(writer.text(List.of("\n"), JsonLayout.COMPACT, 6)).hasValue("[\"\\n\"]");
        assertThat(writer.text(List.of("\n"), JsonLayout.COMPACT, 5)).isEmpty();
    }
}
