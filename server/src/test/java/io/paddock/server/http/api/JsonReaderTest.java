package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    @Test
    void allKindsOfValuesAreRead() throws Failure {
        assertThat(JsonReader.object(" {\"a\": [-1, 007, true, null, \"\\u00fc\\n\", {}]} "))
                .isEqualTo(Map.of("a", Arrays.asList(-1L, 7L, true, null, "ü\n", Map.of())));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{} {}",
                "{",
                "{\"a\":[1",
                "{\"a\":1.5}",
                "{\"a\":1e3}",
                "{\"a\":9223372036854775808}",
                "{\"a\":null,\"a\":1}",
                "{\"a\":1,}",
                "{\"a\":\"\n\"}",
                "{'a':1}"
            })
    void anInvalidBodyIsRefusedWithAPosition(String body) {
        assertThatThrownBy(() -> JsonReader.object(body))
                .isInstanceOf(Failure.class)
                .hasMessageMatching(".* position \\d+");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"steps": [{"check": "/"},]}    | expected a valid value
            {"a": ",}", }                   | double-quote to start field name
            {/* first */ "a": 1}            | comment
            {"a": 1} // done                | more text follows
            {"version": 0.0}                | the field version must be a whole number
            {"ttl": 99999999999999999999}   | the field ttl has too many digits
            {'a': 1}                        | double-quote
            {a: 1}                          | double-quote
            {"a": 1 "b": 2}                 | was expecting comma
            {"a": 1, "a": 2}                | the field a appears twice
            {"a": "C:\\dir"}                | Unrecognized character escape
            {"a": "b                        | was expecting closing quote
            {"a": [1                        | expected close marker
            [1]                             | must begin with {
            """)
    void theRefusalOfABodyNamesTheCause(String body, String cause) {
        assertThatThrownBy(() -> JsonReader.object(body)).hasMessageContaining(cause);
    }

    @Test
    void aBodyMayHaveEightLevels() throws Failure {
        assertThat(JsonReader.object("{\"a\":" + "[".repeat(8) + "]".repeat(8) + "}"))
                .hasSize(1);
        assertThatThrownBy(() -> JsonReader.object("{\"a\":" + "[".repeat(9) + "]".repeat(9) + "}"))
                .hasMessageEndingWith("position 14");
    }
}
