package io.paddock.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberAddressesTest {
    private static final String WITHOUT_PORTS = "server.1=10.0.0.1:2888:3888:participant\n"
            + "server.2=10.0.0.2:2888:3888:participant\nserver.3=10.0.0.3:2888:3888:observer\nversion=0";

    @Test
    void allServersAreFoundThroughOneAlsoWithoutClientPortsInTheConfiguration() {
        MemberAddresses members = MemberAddresses.of(WITHOUT_PORTS, List.of(address("10.0.0.1", 2199)));

        assertThat(members.known()).containsExactly(address("10.0.0.2", 2199), address("10.0.0.3", 2199));
        assertThat(members.hiddenHosts()).isEmpty();
    }

    @Test
    void theClientPortsOfTheConfigurationAreUsed() {
        String lines = "server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;0.0.0.0:2182\n"
                + "server.3=[::3]:2888:3888:participant;[::4]:2183";

        MemberAddresses members = MemberAddresses.of(lines, List.of(address("zk1", 2181)));

        assertThat(members.known()).containsExactly(address("zk2", 2182), address("::4", 2183));
    }

    @Test
    void serversOfOneMachineWithoutPortsCannotBeFound() {
        String lines = WITHOUT_PORTS.replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1");

        assertThat(MemberAddresses.of(lines, List.of(address("127.0.0.1", 1))).hiddenHosts())
                .hasSize(3);
        assertThat(MemberAddresses.of(lines, List.of(address("a", 1), address("a", 2), address("a", 3)))
                        .hiddenHosts())
                .isEmpty();
    }

    @Test
    void serversOfOneMachineAreFoundWhenTheServerKnowsTheirAddresses() {
        List<InetSocketAddress> named = List.of(address("localhost", 1));
        MemberAddresses members = MemberAddresses.of(WITHOUT_PORTS.replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1"), named);

        MemberAddresses all = members.with("1=127.0.0.1:1\n2=127.0.0.1:2\n3=127.0.0.1:3\n", named);
        MemberAddresses some = members.with("1=127.0.0.1:1\n2=127.0.0.1:2\n3=\n", named);

        assertThat(all.known()).containsExactly(address("127.0.0.1", 2), address("127.0.0.1", 3));
        assertThat(all.hiddenHosts()).isEmpty();
        assertThat(some.known()).containsExactly(address("127.0.0.1", 2));
        assertThat(some.hiddenHosts()).hasSize(3);
        assertThat(members.with("", named)).isEqualTo(members);
    }

    private static InetSocketAddress address(String host, int port) {
        return InetSocketAddress.createUnresolved(host, port);
    }
}
