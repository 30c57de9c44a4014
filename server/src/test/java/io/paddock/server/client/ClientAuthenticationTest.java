package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigLoader;
import io.paddock.server.request.pipeline.OneServer;
import io.paddock.server.request.wire.Call;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.auth.CertificateIdentity;
import io.paddock.server.security.auth.LongNameSasl;
import io.paddock.server.security.auth.SaslPolicy;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientAuthenticationTest {
    @ParameterizedTest(name = "memory is left: {0}")
    @ValueSource(booleans = {true, false})
    void aSaslClientKeepsItsConnectionOnlyWithItsIdentity(boolean hasMemory, @TempDir Path directory) throws Exception {
        OneServer server = new OneServer(directory, 1 << 20);
        try {
            SaslPolicy sasl = LongNameSasl.policy();
            AccessControl none = new AccessControl(
                    ConfigLoader.load(new String[0], new Properties()).config(), AccessPolicy::isSuper, () -> {});
            AccessPolicy policy = new AccessPolicy(
                    Map.of(),
                    Optional.of(sasl),
                    false,
                    new CertificateIdentity(Optional.empty()),
                    Set.of("sasl"),
                    none);
            ClientAuthentication client = new ClientAuthentication(policy, server.connectedClient(), "127.0.0.1");
            server.budget().addLasting(hasMemory ? 0 : server.budget().bytesMax());

            ClientAuthentication.Conclusion conclusion = client.converse(new Call.Sasl(Bytes.EMPTY), 1);

            assertThat(client.suffices()).isEqualTo(hasMemory);
            assertThat(conclusion.goesOn()).isEqualTo(hasMemory);
            assertThat(conclusion.answer().isPresent()).isEqualTo(hasMemory);
        } finally {
            server.close();
        }
    }
}
