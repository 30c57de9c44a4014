package io.paddock.cluster.secure;

import static io.paddock.cluster.secure.SecureEnsemble.KAZOO;
import static io.paddock.cluster.secure.SecureEnsemble.OPERATOR;
import static io.paddock.cluster.secure.SecureEnsemble.SHELL;
import static io.paddock.cluster.secure.SecureEnsemble.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tries the ports and the commands of a {@link SecureEnsemble}. The tests that change it come last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SecureEnsembleTest {
    private static final int LAST = Integer.MAX_VALUE;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    @AutoClose
    private static final SecureEnsemble ENSEMBLE = new SecureEnsemble();

    @BeforeAll
    static void start() throws Exception {
        ENSEMBLE.goFromNothingToTheFirstWrite(directory);
    }

    @Test
    void aTenantWritesInItsSubtreeAndNowhereElse() throws Exception {
        assertThat(desk().run(KAZOO.formatted("shop", "/shop/cart"))).contains("/shop/cart");
        assertThat(desk().attempt(KAZOO.formatted("shop", "/other")).output()).contains("NoAuthError");
    }

    @Test
    void theOperatorsProfileIsAllThatTheShellNeeds() throws Exception {
        assertThat(desk().run(OPERATOR + "-c 'get /shop/greeting; get /zookeeper/paddock/rights'"))
                .contains("hello", "operator=true", "trusted=true");
    }

    @Test
    void onAHostTheOptionOperatorNeedsNothingMore() throws Exception {
        assertThat(host(1).run(SHELL + "--operator get /shop/greeting")).isEqualTo("hello\n");
    }

    @Test
    void aTenantThatIsAddedOnAHostGetsAllServers() throws Exception {
        assertThat(host(1).run(SHELL + "--operator tenant add web --subject CN=web"))
                .contains("connect   zk1.example:2281,zk2.example:2281,zk3.example:2281/web\n");
    }

    @Test
    void anAclThatHidesTheMembersDoesNotPreventANewTenant() throws Exception {
        String setAcl = SHELL + "--operator setAcl /zookeeper/config ";
        host(1).run(setAcl + "x509:CN=nobody:r");
        try {
            assertThat(desk().run(OPERATOR + "tenant add blog --subject CN=blog"))
                    .contains(":2281/blog\n");
        } finally {
            host(1).run(setAcl + "world:anyone:r");
        }
    }

    @Test
    void theHttpPortsAcceptTheCertificatesOfClients() throws Exception {
        assertThat(desk().run(as("operator") + "https://zk1.example:8080/")).contains("<title>Paddock");
        assertThat(desk().run(as("operator") + "https://zk1.example:8080/v1/znodes/shop/greeting"))
                .contains("hello");
        assertThat(desk().run(as("prometheus") + "https://zk1.example:7000/metrics")
                        .lines())
                .contains("health_problems 0", "access_rules_enforced 1", "backup_interval_seconds 86400");
        assertThat(desk().run(as("prometheus") + "https://zk1.example:8080/v1/znodes/shop/greeting"))
                .contains("no access rule grants")
                .doesNotContain("hello");
        assertThat(desk().run(as("shop") + "https://zk1.example:8080/commands/stat_reset"))
                .contains("its commands change nothing");
    }

    @Test
    void noPortGivesDataToAStranger() throws Exception {
        desk().run("paddock init --dir other zk1.example");

        assertThat(host(1).run("ss --no-header --listening --tcp --numeric | awk '{sub(/.*:/, \"\", $4); print $4}'")
                        .lines())
                .containsExactlyInAnyOrder("2281", "2888", "3888", "7000", "8080");
        assertThat(portsThatAccept(desk(), "")).isEmpty();
        assertThat(portsThatAccept(desk(), "other/clients/operator/client.pem")).isEmpty();
        assertThat(desk().run("curl --silent http://zk1.example:7000/metrics")).contains("requires HTTPS");
        for (int port : List.of(2281, 2888, 3888, 8080)) {
            String plain =
                    "exec 3<>/dev/tcp/zk1.example/" + port + "; printf 'srvr\\n\\n' >&3; cat <&3 2>/dev/null || true";
            assertThat(desk().run(plain)).as("port %s", port).doesNotContainPattern("[A-Za-z]{4}");
        }
    }

    @Test
    void onlyAServerWithItsOwnCertificateCanConnectAsAServer() throws Exception {
        String client = desk().home() + "/ensemble/clients/operator/client.pem";

        assertThat(portsThatAccept(host(2), "/etc/paddock/server.pem")).containsExactly("2888", "3888", "7000", "8080");
        assertThat(portsThatAccept(host(2), client)).containsExactly("2281", "7000", "8080");
        assertThat(portsThatAccept(desk(), ENSEMBLE.filesOf(2) + "/server.pem")).containsExactly("7000", "8080");
    }

    @Test
    void aTenantAtItsQuotaShowsInTheMetric() throws Exception {
        desk().run(OPERATOR + "-c 'tenant add full --nodes 1; tenant set shop --grant /full:c'");

        // This shell has only the settings for Java programs.
        String tenant =
                "cd ensemble/clients/shop; " + SHELL + "-s zk3.example:2281 --client-configuration client.properties ";
        assertThat(desk().attempt(tenant + "create /full/more").output()).containsIgnoringCase("quota");

        desk().await(
                        as("prometheus") + "https://zk2.example:7000/metrics | grep ^health_problems",
                        "health_problems{kind=\"quota-reached\",severity=\"notice\"} 1");
    }

    @Test
    void aWatchExitsWhenAnUpdateOfJavaKeepsItFromStartingPrograms() throws Exception {
        String update = "sh -c 'mount --bind /bin/false \"$JAVA_HOME/lib/jspawnhelper\"; false'";

        ChildCommand.Result result =
                desk().attempt("unshare --mount " + OPERATOR + "watch --initial /shop -- " + update);

        assertThat(result.output()).contains("can start no program at all");
        assertThat(result.status()).isEqualTo(1);
    }

    @Test
    @Order(LAST - 1)
    void renewedCertificatesTakeEffectWithoutARestart() throws Exception {
        String process = host(1).run("cat /var/lib/paddock/paddock.pid");

        desk().run("paddock cert renew zk1.example shop");
        host(1).run("cp " + ENSEMBLE.filesOf(1) + "/{server,local}.pem /etc/paddock");

        String renewed = Files.readString(ENSEMBLE.filesOf(1).resolve("server.pem"))
                .replaceFirst("(?s).*(-----BEGIN CERT)", "$1");
        for (int port : List.of(2281, 2888, 3888, 7000, 8080)) {
            String own = port == 2281 ? "local.pem" : "server.pem";
            host(2).await("openssl s_client -connect zk1.example:" + port + " -cert /etc/paddock/" + own, renewed);
        }
        assertThat(desk().run(KAZOO.formatted("shop", "/shop/renewed"))).contains("/shop/renewed");
        assertThat(host(1).run("cat /var/lib/paddock/paddock.pid")).isEqualTo(process);
    }

    @Test
    @Order(LAST)
    void aFurtherServerJoinsWithoutARestartOfTheOthers() throws Exception {
        desk().run("paddock init --add zk4.example");

        ENSEMBLE.copyAndStart(4);
        for (int id = 1; id <= 3; id++) {
            host(id).run("cp " + desk().home() + "/ensemble/servers.cfg /etc/paddock");
        }

        ENSEMBLE.awaitReady(4);
        assertThat(host(4).run(SHELL + "--operator get /shop/greeting")).isEqualTo("hello\n");
    }

    private static List<String> portsThatAccept(Machine from, String key) throws IOException, InterruptedException {
        return from.run(handshakes(ENSEMBLE.filesOf(1).resolve("server-ca.pem"), key))
                .lines()
                .toList();
    }

    private static Machine desk() {
        return ENSEMBLE.desk();
    }

    private static Machine host(int id) {
        return ENSEMBLE.host(id);
    }

    /** With TLS 1.2, the connecting side learns of a refusal during the handshake. */
    private static String handshakes(Path ca, String key) {
        return """
                /usr/bin/python3 -c '
                import socket, ssl, sys
                context = ssl.create_default_context(cafile=sys.argv[1])
                context.maximum_version = ssl.TLSVersion.TLSv1_2
                if sys.argv[2]:
                    context.load_cert_chain(sys.argv[2])
                for port in (2281, 2888, 3888, 7000, 8080):
                    with socket.create_connection(("zk1.example", port), 60) as plain:
                        try:
                            context.wrap_socket(plain, server_hostname="zk1.example").close()
                            print(port)
                        except (ssl.SSLError, ConnectionError):
                            pass' %s '%s'
                """.formatted(ca, key);
    }
}
