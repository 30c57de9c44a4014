package io.paddock.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PureJavaCrc32CTest {

    @Test
    void theChecksumIsTheStandardCrc32C() {
        PureJavaCrc32C sum = new PureJavaCrc32C();
        byte[] digits = "123456789".getBytes(StandardCharsets.US_ASCII);
        sum.update(digits, 0, digits.length);

        assertThat(sum.getValue()).isEqualTo(0xE3069283L);

        sum.reset();
        assertThat(sum.getValue()).isZero();
    }
}
