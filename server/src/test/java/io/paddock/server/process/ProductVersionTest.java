package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProductVersionTest {
    @Test
    void theVersionBeginsWithThatOfTheProtocolAndHasTheBuildTime() {
        assertThat(ProductVersion.text())
                .matches("3\\.9\\.7-paddock-\\S+, built on \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d UTC");
        assertThat(ProductVersion.text("0.1.0", Instant.parse("2026-01-31T12:00:59.9Z")))
                .isEqualTo("3.9.7-paddock-0.1.0, built on 2026-01-31 12:00 UTC");
    }
}
