package io.paddock.cluster.secure;

import static io.paddock.cluster.secure.SecureEnsemble.KAZOO;
import static io.paddock.cluster.secure.SecureEnsemble.OPERATOR;
import static io.paddock.cluster.secure.SecureEnsemble.SHELL;
import static io.paddock.cluster.secure.SecureEnsemble.START;
import static io.paddock.cluster.secure.SecureEnsemble.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.admin.Prometheus;
import io.paddock.cluster.client.Clients;
import java.nio.file.Files;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs other programs, and the commands of runbooks, with the files of a {@link SecureEnsemble}. The tests of the
 * runbooks themselves check their output.
 */
@Tag("release")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SecureOperationsTest {
    private static final String STOP = "paddock stop /etc/paddock/zoo.cfg";
    private static final String SHOP = SHELL + "--profile ensemble/clients/shop/shop.profile ";
    private static final String LOG = "cat logs/*";
    private static final String CORRUPT = "find /var/lib/paddock -name CURRENT -exec sh -c 'echo damaged >$0' {} ';'";

    /** The tests from this order on replace the ensemble's history or its settings. */
    private static final int LATE = Order.DEFAULT + 1;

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

    @Test
    void theOperatorFreesAStuckLock() throws Exception {
        desk().run("setsid " + SHOP + "lock /shop/stuck -- sleep 3600 >holder.log 2>&1 &");
        String holder =
                desk().await(OPERATOR + "locks /shop/stuck", "0x").replaceFirst("(?s).*?(0x\\p{XDigit}+).*", "$1");

        assertThat(desk().run(OPERATOR + "sessions " + holder)).contains("x509:CN=shop");
        desk().run(OPERATOR + "expire-session " + holder);

        assertThat(desk().run(SHOP + "lock /shop/stuck -- echo free")).contains("free");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backups", "share/of/zk2"})
    void aBackupShareThatHangsDelaysNoStartOrMetricAndHealthNamesIt(String backups) throws Exception {
        Machine host = ENSEMBLE.host(2);
        String share = "/var/lib/paddock/" + Path.of(backups).getName(0);
        host.run(STOP + "; sed -i 's,/backups$,/" + backups + ",' /etc/paddock/zoo.cfg");
        hang(host, share);

        host.run(START);

        ENSEMBLE.awaitReady(2);
        desk().await(
                        as("prometheus") + "https://zk2.example:7000/metrics | grep ^health",
                        "backup-hangs\",server=\"2\"");
        assertThat(desk().attempt(OPERATOR + "health -p").output()).contains("The backup directory of server 2");
        unmount(host, share);
        host.run(STOP + "; cp " + ENSEMBLE.filesOf(2) + "/zoo.cfg /etc/paddock; " + START);
        ENSEMBLE.awaitReady(2);
    }

    @Test
    void aLoneServerReportsItsCorruptStoreAlthoughItsBackupShareHangs() throws Exception {
        desk().run("printf 'dataDir=%s/lone\\nclientPort=2181\\n' $HOME >lone.cfg; paddock server --daemon lone.cfg; "
                + SHELL + "create /a; paddock stop lone.cfg");
        desk().run(
                        "find lone/raft -name 'log_*' -exec sh -c 'echo damaged | dd of=$0 bs=1 seek=12 conv=notrunc' {} ';'");
        hang(desk(), "$HOME/lone/backups");

        String output = desk().attempt("paddock server lone.cfg").output();

        unmount(desk(), "$HOME/lone/backups");
        assertThat(output).contains("Paddock cannot start", "snapshot restore", "backups has not answered");
    }

    /** A file system in user space whose program never answers behaves like a hard mount without its server. */
    private static void hang(Machine machine, String share) throws Exception {
        Clients.require("FUSE", List.of("test", "-c", "/dev/fuse"));
        machine.run("""
                mkdir -p %1$s
                exec 3<>/dev/fuse
                mount --internal-only -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 share %1$s
                setsid tail -f /dev/null >/dev/null 2>&1 &
                echo $! >share.pid
                """.formatted(share));
    }

    private static void unmount(Machine machine, String share) throws Exception {
        machine.run("kill $(cat share.pid); umount --lazy --no-canonicalize " + share);
    }

    /** The limit of the file size lets the writes of the Raft log fail. */
    @Test
    void aServerWhoseDiskHasFailedReturnsWithItsData() throws Exception {
        Machine host = ENSEMBLE.host(3);
        host.run("prlimit --fsize=800000 --pid $(cat /var/lib/paddock/paddock.pid)");
        desk().run("head -c 900000 /dev/zero | tr '\\0' x >large");

        desk().attempt(SHOP + "-s zk1.example:2281 put /shop/large @large");

        host.await(LOG, "this server stops at once");
        host.await("test -e /proc/$(cat /var/lib/paddock/paddock.pid)/cwd || echo ended", "ended");
        host.run(START);
        awaitHealthy();
    }

    @Test
    void aServerRepairsItsCorruptFiles() throws Exception {
        Machine host = ENSEMBLE.host(3);

        host.run(STOP + "; " + CORRUPT + "; " + START);

        awaitHealthy();
        assertThat(host.run(LOG)).contains("the store of this server is damaged");
        assertThat(host.run(SHELL + "--operator get /shop/greeting")).isEqualTo("hello\n");
    }

    /** The steps do not depend on the corruption, which {@code DamagedStoreTest} causes. */
    @Test
    @Order(LATE + 1)
    void afterTheLossOfAllStoresABackupBringsBackTheTreeAndItsTenants() throws Exception {
        desk().run(OPERATOR + "snapshot save all.snapshot; paddock shell snapshot verify all.snapshot");
        onAllHosts(STOP);

        onAllHosts("find /var/lib/paddock -mindepth 1 -maxdepth 1 ! -name myid -exec mv -t $(mktemp -d -p .) {} +");
        onAllHosts(START);
        ENSEMBLE.awaitReady(1, 2, 3);
        assertThat(desk().attempt(SHOP + "ls /").status()).isNotZero();
        desk().run(OPERATOR + "snapshot restore --yes all.snapshot");
        for (int id = 1; id <= 3; id++) {
            desk().run(OPERATOR + "-s zk" + id + ".example:2281 set /zookeeper/paddock/backup ''");
        }

        assertThat(desk().run(SHOP + "get /shop/greeting")).isEqualTo("hello\n");
        awaitHealthy();
    }

    @Test
    @Order(LATE)
    void theServersSkipAnEntryThatADefectMakesFatal() throws Exception {
        String start = "PATH=" + defectiveBuild().resolve("bin") + ":$PATH " + START;
        onAllHosts(STOP + "; " + start);
        ENSEMBLE.awaitReady(1, 2, 3);
        desk().run("timeout 20 " + SHOP + "create /shop/fatal || true");

        String advice = "";
        for (int round = 0; round < 10 && advice.isEmpty(); round++) {
            for (int id = 1; id <= 3; id++) {
                ENSEMBLE.host(id).attempt(start);
                advice += ENSEMBLE.host(id).run(LOG + " | grep -o 'paddock.skipEntries=[0-9a-f:]*' || true");
            }
        }
        onAllHosts(STOP + " || true; echo " + advice.lines().findFirst().orElseThrow() + " >>/etc/paddock/zoo.cfg");
        onAllHosts(start);

        awaitHealthy();
        assertThat(desk().run(SHOP + "ls /shop")).contains("greeting").doesNotContain("fatal");
        assertThat(desk().attempt(OPERATOR + "health").status()).isZero();
    }

    /** Returns a copy of the installation that cannot apply the creation of {@code /shop/fatal}. */
    private static Path defectiveBuild() throws Exception {
        String source =
                Files.readString(Path.of("../../state-machine/src/main/java/io/paddock/machine/NodeCommands.java"));
        String line = "String given = create.path();";
        assertThat(source).contains(line);
        Files.writeString(
                desk().home().resolve("NodeCommands.java"),
                source.replace(line, line + " if (given.equals(\"/shop/fatal\")) throw new IllegalStateException();"));
        desk().run("""
                cp -aL %s defective
                $JAVA_HOME/bin/javac -nowarn -proc:none -d classes -cp 'defective/lib/server/lib/*' NodeCommands.java
                $JAVA_HOME/bin/jar -u -f defective/lib/server/lib/paddock-state-machine-*.jar -C classes io
                """.formatted(ENSEMBLE.installation()));
        return desk().home().resolve("defective");
    }

    @Test
    void aLeakedPasswordEndsForATenantAndInAnAcl() throws Exception {
        desk().run("paddock cert issue crm; echo leaked-password >old; echo other-password >new");
        desk().run("for p in old new; do for user in crm job; do echo digest:$user:$(cat $p) >$user-$p; done; done");
        desk().run(OPERATOR + "tenant add crm --password @old");
        String crm = SHELL + "--profile ensemble/clients/crm/crm.profile --auth @crm-";
        desk().run(crm + "old create /crm/secret value auth::cdrwa");
        desk().run(SHOP + "--auth @job-old -c 'create /shop/job value; setAcl /shop/job auth::cdrwa'");

        desk().run(OPERATOR + "tenant rotate crm --now --password @new");
        String found = ENSEMBLE.host(1).run(SHELL + "--operator acl find / digest:job");
        ENSEMBLE.host(1)
                .run(SHELL + "--operator acl replace / digest:job digest:job --password @" + desk().home()
                        + "/new --whole-tree --yes");

        assertThat(desk().attempt(crm + "old get /crm/secret").status()).isNotZero();
        assertThat(desk().run(crm + "new get /crm/secret")).isEqualTo("value\n");
        assertThat(ENSEMBLE.host(1).run(SHELL + "--operator acl find / digest:job"))
                .contains("/shop/job")
                .isNotEqualTo(found);
    }

    @Test
    void healthNamesTheTenantThatFloodsOrIsAtItsRateOnlyToTheOperator() throws Exception {
        desk().run("paddock cert issue batch; " + OPERATOR + "tenant add batch --subject CN=batch --rate 20");

        flood("shop");
        flood("batch");

        desk().await(OPERATOR + "health -p", "tenant shop have kept sending requests");
        desk().await(as("operator") + "https://zk2.example:8080/v1/health", "tenant batch have kept using up");
        desk().run("kill $(cat ensemble/clients/*/flood.pid)");
        assertThat(desk().run(SHOP + "health -p"))
                .contains("have kept using up")
                .doesNotContain("batch");
        assertThat(desk().run(as("shop") + "https://zk2.example:8080/v1/health"))
                .contains("flooding")
                .doesNotContain("batch");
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
    @Order(LATE + 2)
    void theLastServerContinuesAfterTheLossOfTheQuorum() throws Exception {
        for (int id : List.of(2, 3)) {
            ENSEMBLE.host(id).run(STOP);
        }
        Machine last = ENSEMBLE.host(1);

        last.await("paddock recover /etc/paddock/zoo.cfg", "Server 1 has the best copy");
        last.run("paddock recover --from 1 --yes /etc/paddock/zoo.cfg");

        assertThat(desk().run(KAZOO.formatted("shop", "/shop/recovered"))).contains("/shop/recovered");
    }

    /** It continues the previous test. */
    @Test
    @Order(LATE + 3)
    void serversThatReturnAfterTheRecoveryFetchItsCopy() throws Exception {
        for (int id : List.of(2, 3)) {
            Machine host = ENSEMBLE.host(id);

            assertThat(host.run("paddock recover --from 1 --yes /etc/paddock/zoo.cfg"))
                    .contains("fetch that of server 1");
            host.run(START);
        }

        awaitHealthy();
        assertThat(ENSEMBLE.host(3).run(SHELL + "--operator get /shop/recovered"))
                .isEqualTo("hello\n");
    }

    /** A careless operator has started server 3 empty, as an ensemble of its own. */
    @Test
    @Order(LATE + 4)
    void aServerOfASecondEnsembleReturnsToTheFirst() throws Exception {
        Machine host = ENSEMBLE.host(3);
        host.run(STOP + "; rm -r /var/lib/paddock; sed -i '/^server.[12]=/d' /etc/paddock/servers.cfg; " + START);
        ENSEMBLE.awaitReady(3);
        host.run(SHELL + "--operator create /stray");
        host.run("cp " + ENSEMBLE.filesOf(3) + "/servers.cfg /etc/paddock");
        desk().await(OPERATOR + "-s zk1.example:2281 health -p", "another cluster ID");

        desk().run(OPERATOR + "-s zk3.example:2281 snapshot save stray.snapshot");
        ENSEMBLE.host(1).attempt("paddock recover /etc/paddock/zoo.cfg");
        host.run("paddock recover --from 1 --yes /etc/paddock/zoo.cfg");

        awaitHealthy();
        desk().run(OPERATOR + "restore /stray --from stray.snapshot --yes");
        assertThat(host.run(SHELL + "--operator ls /")).contains("shop", "stray");
    }

    /** Lets a tenant send batches of reads until it is killed. kazoo would send them one at a time. */
    private static void flood(String tenant) throws Exception {
        desk().run("""
            cd ensemble/clients/%1$s
            setsid /usr/bin/python3 -c '
            import socket, ssl, struct
            context = ssl.create_default_context(cafile="server-ca.pem")
            context.load_cert_chain("client.pem")
            server = context.wrap_socket(socket.create_connection(("zk1.example", 2281)), server_hostname="zk1.example")
            replies = server.makefile("rb")
            def exchange(request, count):
                server.sendall((struct.pack(">i", len(request)) + request) * count)
                for _ in range(count):
                    replies.read(struct.unpack(">i", replies.read(4))[0])
            exchange(struct.pack(">iqiqi16s?", 0, 0, 40000, 0, 16, b"", False), 1)
            path = b"/%1$s"
            while True:
                exchange(struct.pack(">iii", 1, 3, len(path)) + path + bytes(1), 2000)
            ' >flood.log 2>&1 &
            echo $! >flood.pid
            """.formatted(tenant));
    }

    private static void onAllHosts(String commands) throws Exception {
        for (int id = 1; id <= 3; id++) {
            ENSEMBLE.host(id).run(commands);
        }
    }

    private static void awaitHealthy() throws Exception {
        desk().await(OPERATOR + "health -p", "can lose 1 more server");
        ENSEMBLE.awaitReady(1, 2, 3);
    }

    private static Machine desk() {
        return ENSEMBLE.desk();
    }
}
