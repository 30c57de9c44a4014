package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.PeerAuthentication;
import io.paddock.server.config.PeerAuthSettings;
import io.paddock.server.security.auth.PeerSasl;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server 2 connects to server 1 with a password of a JAAS file. */
@Timeout(60)
class PeerAuthenticationTest {

    private static final String PROPERTY = "java.security.auth.login.config";
    private static final String JAAS = """
            QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="secret"; };
            Right { org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="secret"; };
            Wrong { org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="guess"; };
            """;

    @TempDir
    private Path folder;

    private final Map<Integer, PeerAddress> addresses = TestPeer.addresses(2);

    @BeforeEach
    void writeTheJaasFile() throws IOException {
        Path file = Files.writeString(folder.resolve("jaas.conf"), JAAS);
        System.setProperty(PROPERTY, file.toString());
        Configuration.setConfiguration(null);
    }

    @AfterEach
    void forgetTheJaasFile() {
        System.clearProperty(PROPERTY);
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @CsvSource({
        "Right,true,true,true",
        "Right,true,false,true",
        "Right,false,false,true",
        "Right,false,true,false",
        "Wrong,true,true,false",
        "Wrong,true,false,false"
    })
    void onlyAWrongPasswordOrTheLackOfARequiredOneIsRefused(
            String credentials, boolean isOffered, boolean isRequired, boolean isAccepted) throws IOException {
        PeerAuthentication accepting =
                proof(new PeerAuthSettings(true, true, isRequired, "Right", "QuorumServer", "zk/_HOST"));
        PeerAuthentication connecting =
                proof(new PeerAuthSettings(true, isOffered, false, credentials, "QuorumServer", "zk/_HOST"));
        try (TestPeer first = start(1, accepting);
                TestPeer second = start(2, connecting)) {
            assertThat(second.channel()
                            .greet(1, addresses.get(1))
                            .toCompletableFuture()
                            .join())
                    .matches(greeting -> greeting.isPresent() == isAccepted);
            assertThat(first.halts()).isEmpty();
        }
    }

    @Test
    void anEndlessTokenEndsTheConnection() throws IOException {
        try (TestPeer peer =
                        start(1, proof(new PeerAuthSettings(true, false, false, "Right", "QuorumServer", "zk/_HOST")));
                Socket stranger = new Socket(
                        InetAddress.getLoopbackAddress(), addresses.get(1).port())) {
            DataOutputStream out = new DataOutputStream(stranger.getOutputStream());
            out.writeInt(AuthenticationExchange.MAGIC);
            out.writeByte(0);
            out.writeInt(Integer.MAX_VALUE);

            assertThat(stranger.getInputStream().read()).isEqualTo(-1);
            assertThat(peer.halts()).isEmpty();
        }
    }

    private TestPeer start(int id, PeerAuthentication proof) throws IOException {
        return TestPeer.start(TestPeer.settings(id, "test", addresses, proof), folder);
    }

    private static PeerAuthentication proof(PeerAuthSettings settings) throws IOException {
        return PeerSasl.open(settings, System.getProperty(PROPERTY), List.of("127.0.0.1"));
    }
}
