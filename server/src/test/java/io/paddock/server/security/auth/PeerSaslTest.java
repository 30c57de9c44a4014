package io.paddock.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.PeerAuthentication;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.PeerAuthSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerSaslTest {
    private static final String PROPERTY = "java.security.auth.login.config";
    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
    private static final String ALL = """
            quorum.auth.enableSasl=true
            quorum.auth.learnerRequireSasl=true
            quorum.auth.serverRequireSasl=true
            """;

    @TempDir
    private Path folder;

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(PROPERTY);
        Configuration.setConfiguration(null);
    }

    @Test
    void withoutTheSettingNoJaasFileIsNeeded() throws IOException, ConfigException {
        assertThat(PeerSasl.open(settings(""), "", List.of())).isSameAs(PeerAuthentication.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "quorum.auth.learnerRequireSasl=true | expected quorum.auth.enableSasl=true",
                "quorum.auth.serverRequireSasl=true | expected quorum.auth.enableSasl=true",
                "quorum.auth.enableSasl=true;quorum.auth.serverRequireSasl=true"
                        + " | expected quorum.auth.learnerRequireSasl=true",
                "'quorum.auth.enableSasl=true\nquorum.auth.kerberos.servicePrincipal=zookeeper' | expected name/host"
            })
    void contradictorySettingsAreRefused(String lines, String reason) {
        assertThatThrownBy(() -> settings(lines.replace(';', '\n')))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Server { MODULE user_a=\"x\"; }; | needs the section QuorumServer",
                "QuorumServer { MODULE user_a=\"x\"; }; | needs the section QuorumLearner",
                "QuorumServer { MODULE user_a=\"x\"; }; QuorumLearner { MODULE user_a=\"x\"; };"
                        + " | the JAAS section QuorumLearner does not contain this server's credentials",
                "QuorumServer { MODULE debug=\"x\"; }; QuorumLearner { MODULE username=\"a\" password=\"x\"; };"
                        + " | the JAAS section QuorumServer names no users"
            })
    void anIncompleteJaasFileIsRefused(String jaas, String reason) throws IOException {
        Path file = Files.writeString(folder.resolve("jaas.conf"), jaas.replace("MODULE ", MODULE));
        System.setProperty(PROPERTY, file.toString());
        Configuration.setConfiguration(null);

        assertThatThrownBy(() -> PeerSasl.open(settings(ALL), file.toString(), List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aKerberosPrincipalMustBelongToAMember() {
        assertThat(PeerSasl.memberOf(Set.of("zk1", "zk2"), "learner/ZK2@REALM")).isEqualTo("learner/ZK2@REALM");
    }

    @ParameterizedTest
    @ValueSource(strings = {"learner/zk3@REALM", "eve@REALM", "eve@zk1@REALM", "eve/zk1", "/zk1@REALM", "zk1", ""})
    void anyOtherPrincipalIsRefused(String principal) {
        assertThatThrownBy(() -> PeerSasl.memberOf(Set.of("zk1", "zk2"), principal))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("expected the principal of a host of the ensemble");
    }

    private static PeerAuthSettings settings(String lines) throws ConfigException {
        return new ConfigFixture().parseMore(lines).config().peerAuth();
    }
}
