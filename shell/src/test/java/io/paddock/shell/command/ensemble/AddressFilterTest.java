package io.paddock.shell.command.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressFilterTest {
    @ParameterizedTest
    @CsvSource({
        "ip:::1, 0:0:0:0:0:0:0:1, true",
        "[::1], 0:0:0:0:0:0:0:1, true",
        "ip:::2, 0:0:0:0:0:0:0:1, false",
        "FE80::/10, fe80:0:0:0:0:0:0:7%2, true",
        "ip:10.1.0.0/16, 10.1.2.3, true",
        "ip:10.1.0.0/16, 10.0.2.3, false",
        "::/0, 10.0.0.1, false",
        "abc, -, false"
    })
    void anAddressMatchesInEverySpelling(String text, String address, boolean matches) {
        assertThat(AddressFilter.matches(text, address)).isEqualTo(matches);
    }
}
