package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ListedOperatorsTest {
    private static final String HASH = "xQJmxLMiHGwaqBvst5y6rkB6HQs=";

    private static OperatorSettings parse(String value) throws ConfigException {
        return new ConfigFixture()
                .parseMore("paddock.operators=" + value)
                .config()
                .operators();
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ", ", " ", ";", " ;\t"})
    void identitiesMayBeSeparatedInEveryUsualWay(String separator) throws ConfigException {
        String value = String.join(
                separator, "x509:CN=Ann Lee, O=Example", "digest:ann:" + HASH, "sasl:zk/h@EXAMPLE.ORG", "ip:fe80::/10");

        assertThat(parse(value + separator).listed())
                .extracting(entry -> entry.scheme() + " " + entry.id())
                .containsExactly(
                        "x509 CN=Ann Lee,O=Example", "digest ann:" + HASH, "sasl zk/h@EXAMPLE.ORG", "ip fe80::/10");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                      | identity
            admin                   | identity 1 to begin with digest:
            world:anyone            | identity 1 to begin with digest:
            sasl:a, auth:b          | identity 2 to begin with digest:
            sasl:a,b                | identity 1 to have the form sasl:NAME
            sasl:                   | identity 1 to have the form sasl:NAME
            digest:ann:hunter2      | identity 1 to have the form digest:USER:HASH
            x509:ann                | identity 1 to have the form x509:
            sasl:a ip:zk1           | identity 2 to have the form ip:
            """)
    void anInvalidIdentityStopsTheStartWithoutShowingTheValue(String value, String expected) {
        assertThatThrownBy(() -> parse(value))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("paddock.operators")
                .hasMessageContaining(expected)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void printedSettingsHideTheHashes() throws ConfigException {
        assertThat(parse("digest:ann:" + HASH).toString()).contains("ann").doesNotContain(HASH);
    }
}
