package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostPortTest {
    /** IPv6's way of writing all addresses is none that a client can use. */
    @ParameterizedTest
    @CsvSource({
        "::,0.0.0.0:2181,127.0.0.1:2181",
        "0.0.0.0,0.0.0.0:2181,127.0.0.1:2181",
        "127.0.0.1,127.0.0.1:2181,127.0.0.1:2181",
        "::1,[0:0:0:0:0:0:0:1]:2181,[0:0:0:0:0:0:0:1]:2181"
    })
    void anAddressIsFormattedAsInAConnectString(String host, String written, String fromHere) {
        HostPort address = HostPort.of(new InetSocketAddress(host, 2181));

        assertThat(address).hasToString(written);
        assertThat(address.fromHere()).hasToString(fromHere);
    }
}
