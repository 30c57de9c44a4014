package io.paddock.shell.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.clients.OperatorSecret;
import io.paddock.shell.session.LocalOperator.UnusableSecretException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No other program on a server's machine can make the shell send it the server's secret. Nothing here connects. */
final class LocalOperatorTest {
    private static final InetSocketAddress SERVER = at("127.0.0.1", 7001);
    private static final InetSocketAddress OTHER_PORT = at("127.0.0.1", 7002);
    private static final InetSocketAddress OTHER_HOST = at("127.0.0.2", 7001);
    private static final InetSocketAddress OTHER_FAMILY = at("::1", 7001);

    @TempDir
    private Path directory;

    private static InetSocketAddress at(String ip, int port) {
        return new InetSocketAddress(ip, port);
    }

    private Path write(String name, String password, InetSocketAddress listening) throws IOException {
        return Files.writeString(
                directory.resolve(name), OperatorSecret.text("operator-secret:" + password, List.of(listening)));
    }

    private static ConnectSettings logIn(Path file, InetSocketAddress named, InetSocketAddress connected)
            throws UnusableSecretException {
        ConnectSettings settings =
                new ConnectSettings(ShellSession.name(named), 30_000, 30_000, false, Map.of(), List.of());
        return LocalOperator.secretIn(file.toString(), named, connected, settings)
                .asSuperUser();
    }

    @Test
    void aNameWithAnAddressOfAnotherProgramIsReplacedByTheAddressOfTheServer() throws Exception {
        ConnectSettings settings = logIn(write("real", "real", SERVER), OTHER_HOST, SERVER);

        assertThat(settings.servers()).isEqualTo("127.0.0.1:7001");
        Credential login = settings.credentials().get(0);
        assertThat(login.isFor("127.0.0.1:7001")).isTrue();
        assertThat(login.isFor("127.0.0.1:7001,127.0.0.2:7001")).isFalse();
    }

    @Test
    void aFileThatBecomesALinkDoesNotYieldTheSecretOfAnotherServer() throws Exception {
        Path bait = write("bait", "first", OTHER_PORT);
        Credential login = logIn(bait, OTHER_PORT, OTHER_PORT).credentials().get(0);
        write("bait", "second", OTHER_PORT);
        assertThat(new String(login.secret(), UTF_8)).isEqualTo("operator-secret:second");

        Files.delete(bait);
        Files.createSymbolicLink(bait, write("real", "real", SERVER));

        assertThat(new String(login.secret(), UTF_8)).isEqualTo("operator-secret:second");
    }

    @Test
    void aServerOnAllIpv4AddressesDoesNotOwnItsPortAtAnIpv6Address() throws Exception {
        Path file = write("real", "real", at("0.0.0.0", 7001));

        assertThat(logIn(file, SERVER, SERVER).credentials()).hasSize(1);
        assertThatThrownBy(() -> logIn(file, OTHER_FAMILY, OTHER_FAMILY)).hasMessageContaining("another address");
    }

    @Test
    void aServerOnAllIpv6AddressesOwnsItsPortInBothFamilies() throws Exception {
        Path file = write("real", "real", at("::", 7001));

        assertThat(logIn(file, SERVER, SERVER).credentials()).hasSize(1);
        assertThat(logIn(file, OTHER_FAMILY, OTHER_FAMILY).credentials()).hasSize(1);
    }
}
