package io.paddock.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertifiedHostsTest {

    @ParameterizedTest
    @CsvSource({
        "CN=zk1.example.org,ZK1.example.org,true",
        "CN=zk1.example.org,zk1-example.org,false",
        "CN=zk1.example.org,zk1.example.org.test,false",
        "CN=*.example.org,zk1.example.org,true",
        "CN=zk*.example.org,zk1.example.org,true",
        "CN=*.example.org,a.zk1.example.org,false",
        "CN=*.example.org,example.org,false",
        "'CN=zk1,CN=Users',zk1,true",
        "'CN=alice,CN=zk1',zk1,false",
        "'O=a\\,CN=zk1',zk1,false"
    })
    void theMostSpecificCommonNameMustMatchTheWholeHostName(String subject, String host, boolean matches)
            throws Exception {
        assertThat(CertifiedHosts.ofSubject(new X500Principal(subject)).hasName(host))
                .isEqualTo(matches);
    }

    @Test
    void anAddressMatchesWithoutItsScopeAndNeverByADnsName() throws Exception {
        var hosts = new CertifiedHosts(List.of("fe80:0:0:0:0:0:0:1"), List.of("*.0.2.1", "192.0.2.1"));

        assertThat(hosts.hasAddress(InetAddress.getByName("fe80::1%1"))).isTrue();
        assertThat(hosts.hasAddress(InetAddress.getByName("192.0.2.1"))).isFalse();
    }
}
