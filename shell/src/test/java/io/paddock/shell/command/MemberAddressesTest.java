package io.paddock.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.command.ensemble.ConfigCommand;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberAddressesTest {
    private static final String WITHOUT_PORTS = "server.1=10.0.0.1:2888:3888:participant\n"
            + "server.2=10.0.0.2:2888:3888:participant\nserver.3=10.0.0.3:2888:3888:observer\nversion=0";

    @Test
    void allServersAreFoundThroughOneAlsoWithoutClientPortsInTheConfiguration() {
        MemberAddresses members = MemberAddresses.of(WITHOUT_PORTS, List.of(address("10.0.0.1", 2199)), false);

        assertThat(members.known()).containsExactly(address("10.0.0.2", 2199), address("10.0.0.3", 2199));
        assertThat(members.hiddenHosts()).isEmpty();
    }

    @Test
    void theClientPortsOfTheConfigurationAreUsed() {
        String lines = "server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;0.0.0.0:2182\n"
                + "server.3=[::3]:2888:3888:participant;[::4]:2183";

        MemberAddresses members = MemberAddresses.of(lines, List.of(address("zk1", 2181)), false);

        assertThat(members.known()).containsExactly(address("zk2", 2182), address("::4", 2183));
    }

    @Test
    void applicationsGetEveryMemberWithThePortOfTheirKind() {
        String lines =
                "server.1=zk1:2888:3888:participant;0.0.0.0:2181;2281\nserver.2=zk2:2888:3888:observer\nversion=0";

        assertThat(MemberAddresses.all(lines, 2199, true)).containsExactly(address("zk1", 2281), address("zk2", 2199));
        assertThat(MemberAddresses.all(lines, 2199, false)).containsExactly(address("zk1", 2181), address("zk2", 2199));
        assertThat(MemberAddresses.all("server.1=zk1:2888:3888;2181", 2281, true))
                .containsExactly(address("zk1", 2281));
    }

    @Test
    void serversOfOneMachineWithoutPortsCannotBeFound() {
        String lines = WITHOUT_PORTS.replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1");

        assertThat(MemberAddresses.of(lines, List.of(address("127.0.0.1", 1)), false)
                        .hiddenHosts())
                .hasSize(3);
        assertThat(MemberAddresses.of(lines, List.of(address("a", 1), address("a", 2), address("a", 3)), false)
                        .hiddenHosts())
                .isEmpty();
    }

    @Test
    void serversOfOneMachineAreFoundWhenTheServerKnowsTheirAddresses() {
        List<InetSocketAddress> named = List.of(address("localhost", 1));
        MemberAddresses members =
                MemberAddresses.of(WITHOUT_PORTS.replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1"), named, false);

        MemberAddresses all = members.with("1=127.0.0.1:1\n2=127.0.0.1:2\n3=127.0.0.1:3\n", named);
        MemberAddresses some = members.with("1=127.0.0.1:1\n2=127.0.0.1:2\n3=\n", named);

        assertThat(all.known()).containsExactly(address("127.0.0.1", 2), address("127.0.0.1", 3));
        assertThat(all.hiddenHosts()).isEmpty();
        assertThat(some.known()).containsExactly(address("127.0.0.1", 2));
        assertThat(some.hiddenHosts()).hasSize(3);
        assertThat(members.with("", named)).isEqualTo(members);
    }

    @Test
    void serversThatListenOnAllIpv6AddressesAreListedOnceByTheirHosts() {
        String lines = """
                server.1=[0:0:0:0:0:0:0:1]:1:2:participant;[::]:2181
                server.2=[2001:db8::2]:1:2:participant;[::]:2181
                server.3=[2001:db8::3]:1:2:participant;[0:0:0:0:0:0:0:0]:2181
                """;

        MemberAddresses members = MemberAddresses.of(lines, List.of(address("::1", 2181)), false);

        assertThat(members.known()).containsExactly(address("2001:db8::2", 2181), address("2001:db8::3", 2181));
    }

    @Test
    void aServerWithTwoPortsIsListedByTheKindThatTheSessionUses() {
        String lines = "server.1=[::1]:1:2;11;12\nserver.2=[::2]:1:2;21;[::5]:22\nserver.3=[::3]:1:2;;0.0.0.0:32";

        assertThat(MemberAddresses.of(lines, List.of(address("::1", 11)), false).known())
                .containsExactly(address("::2", 21), address("::3", 32));
        assertThat(MemberAddresses.of(lines, List.of(address("::1", 12)), true).known())
                .containsExactly(address("::5", 22), address("::3", 32));
        assertThat(ConfigCommand.withOnePort(lines, true))
                .isEqualTo("server.1=[::1]:1:2;12\nserver.2=[::2]:1:2;[::5]:22\nserver.3=[::3]:1:2;0.0.0.0:32");
    }

    private static InetSocketAddress address(String host, int port) {
        return InetSocketAddress.createUnresolved(host, port);
    }
}
