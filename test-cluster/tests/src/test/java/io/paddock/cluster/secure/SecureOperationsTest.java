package io.paddock.cluster.secure;

import static io.paddock.cluster.secure.SecureEnsemble.KAZOO;
import static io.paddock.cluster.secure.SecureEnsemble.OPERATOR;
import static io.paddock.cluster.secure.SecureEnsemble.SHELL;
import static io.paddock.cluster.secure.SecureEnsemble.START;
import static io.paddock.cluster.secure.SecureEnsemble.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.admin.Prometheus;
import io.paddock.cluster.client.Clients;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs other programs, and the commands of runbooks, with the files of a {@link SecureEnsemble}. The tests of the
 * runbooks themselves check their output.
 */
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SecureOperationsTest {
    private static final String STOP = "paddock stop /etc/paddock/zoo.cfg";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    @AutoClose
    private static final SecureEnsemble ENSEMBLE = new SecureEnsemble();

    @BeforeAll
    static void start() throws Exception {
        ENSEMBLE.goFromNothingToTheFirstWrite(directory);
    }

    @Test
    void prometheusScrapesAllServersWithItsOwnFiles() throws Exception {
        Clients.require("Prometheus", List.of(Prometheus.program(), "--version"));

        desk().run("setsid " + Prometheus.program() + " --config.file=ensemble/clients/prometheus/prometheus.yml"
                + " --web.listen-address=127.0.0.1:9090 >prometheus.log 2>&1 &");

        desk().await(
                        "curl --silent http://127.0.0.1:9090/api/v1/query -d 'query=count(health_problems == 0)'",
                        ",\"3\"]");
    }

    @Test
    void aBrowserOpensTheConsoleAsTheOperator() throws Exception {
        Clients.require("chromium", List.of("chromium", "--version"));
        Clients.require("libnss3-tools", List.of("sh", "-c", "command -v certutil"));

        desk().run("""
                mkdir -p .pki/nssdb /etc/chromium/policies/managed
                echo '{"AutoSelectCertificateForUrls": ["{\\"pattern\\": \\"*\\", \\"filter\\": {}}"]}' \\
                  >/etc/chromium/policies/managed/certificate.json
                cd ensemble/clients/operator
                certutil -d "sql:$HOME/.pki/nssdb" -N --empty-password
                certutil -d "sql:$HOME/.pki/nssdb" -A -n paddock -t C,, -i server-ca.pem
                pk12util -d "sql:$HOME/.pki/nssdb" -i client.p12 -w client.p12.password
                """);

        desk().await(
                        "chromium --headless --no-sandbox --disable-gpu --virtual-time-budget=5000 --dump-dom"
                                + " https://zk1.example:8080/ 2>/dev/null",
                        ">Operator<");
    }

    @Test
    void theOperatorBringsBackADeletedSubtree() throws Exception {
        desk().run(KAZOO.formatted("shop", "/shop/orders/1"));
        desk().run(SHELL + "--profile ensemble/clients/shop/shop.profile deleteall /shop/orders");

        String deletion = desk().run(OPERATOR + "log /shop/orders")
                .lines()
                .filter(line -> line.contains("delete"))
                .findFirst()
                .orElseThrow();
        String zxid = deletion.replaceFirst(".*?(0x\\p{XDigit}+).*", "$1");
        desk().run(OPERATOR + "restore /shop/orders --before " + zxid + " --yes");

        assertThat(deletion).contains("CN=shop");
        assertThat(desk().run(OPERATOR + "get /shop/orders/1")).isEqualTo("hello\n");
    }

    @Test
    void theOperatorFindsAndSlowsAClient() throws Exception {
        String output = desk().run(
                        OPERATOR + "-c 'top -n 1; sessions; locks /shop; limit slow x509:CN=shop --rate 50 --for 1h;"
                                + " limit remove x509:CN=shop'");

        assertThat(output).contains("x509:CN=operator", "x509:CN=shop", "No client is limited");
    }

    /** A file system in user space whose program never answers behaves like a hard mount without its server. */
    @Test
    void aBackupShareThatHangsDelaysNoStartOrMetricAndHealthNamesIt() throws Exception {
        Clients.require("FUSE", List.of("test", "-c", "/dev/fuse"));
        Machine host = ENSEMBLE.host(2);
        host.run(STOP);
        host.run("""
                exec 3<>/dev/fuse
                mount --internal-only -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 share /var/lib/paddock/backups
                setsid tail -f /dev/null >/dev/null 2>&1 &
                echo $! >share.pid
                """);

        host.run(START);

        ENSEMBLE.awaitReady(2);
        desk().await(
                        as("prometheus") + "https://zk2.example:7000/metrics | grep ^health",
                        "backup-hangs\",server=\"2\"");
        assertThat(desk().attempt(OPERATOR + "health -p").output()).contains("The backup directory of server 2");
        host.run("kill $(cat share.pid); umount --lazy --no-canonicalize /var/lib/paddock/backups; " + STOP + "; "
                + START);
        ENSEMBLE.awaitReady(2);
    }

    @Test
    void aServerThatHasLostItsDiskReturnsWithItsFilesAlone() throws Exception {
        ENSEMBLE.host(3).run(STOP + "; rm -r /var/lib/paddock; " + START);

        desk().await(OPERATOR + "health -p", "can lose 1 more server");
        assertThat(ENSEMBLE.host(3).run(SHELL + "--operator get /shop/greeting"))
                .isEqualTo("hello\n");
    }

    @Test
    void theOperatorRestoresABackup() throws Exception {
        desk().run(OPERATOR + "snapshot save saved.snapshot");
        desk().run(KAZOO.formatted("shop", "/shop/later"));

        desk().run(OPERATOR + "snapshot restore --yes saved.snapshot");

        assertThat(desk().run(OPERATOR + "ls /shop")).contains("greeting").doesNotContain("later");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theLastServerContinuesAfterTheLossOfTheQuorum() throws Exception {
        for (int id : List.of(2, 3)) {
            ENSEMBLE.host(id).run(STOP);
        }
        Machine last = ENSEMBLE.host(1);

        last.await("paddock recover /etc/paddock/zoo.cfg", "Server 1 has the best copy");
        last.run("paddock recover --from 1 --yes /etc/paddock/zoo.cfg");

        assertThat(desk().run(KAZOO.formatted("shop", "/shop/recovered"))).contains("/shop/recovered");
    }

    private static Machine desk() {
        return ENSEMBLE.desk();
    }
}
