package io.paddock.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.Operator;
import io.paddock.cluster.time.Deadline;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Curator, kazoo and the C client share one ensemble with enforced access rules. All their znodes have open ACLs. */
final class TenantApplicationsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Tenant CURATOR = new Tenant("curator", "/tenants/shop");
    private static final Tenant KAZOO = new Tenant("kazoo", "/tenants/shop-search");
    private static final Tenant C_CLIENT = new Tenant("c", "/meters");
    private static final Tenant FORMER = new Tenant("former", "/tenants/former");
    private static final Tenant LATER = new Tenant("later", "/later");

    @TempDir
    private Path directory;

    private final Map<Tenant, TenantApplication> applications = new LinkedHashMap<>();
    private LocalEnsemble ensemble;
    private int rounds;

    @RegisterExtension
    final AfterTestExecutionCallback keepsLogs =
            test -> test.getExecutionException().ifPresent(failure -> ensemble.keepFiles());

    private record Tenant(String user, String root) {
        String login() {
            return user + ":secret-of-" + user;
        }

        String rule() throws NoSuchAlgorithmException {
            return "digest:" + DigestAuthenticationProvider.generateDigest(login()) + " " + root + " cdrwa\n";
        }
    }

    /** Only server 1 is a process. It leads, and the sessions that hold and watch begin there. */
    @BeforeEach
    void startEnsemble() throws Exception {
        writeRulesWith(FORMER);
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig(
                        "paddock.accessRules", directory.resolve("access.rules").toString()));
        ServerJvm.start(ensemble.server(1));
        ensemble.server(2).start();
        ensemble.server(3).start();
        ensemble.awaitServing();
        ensemble.awaitConfiguration();
        Operator.makeLeader(ensemble, 1);
        operator(ensemble.server(1), "create", "/tenants");
    }

    @AfterEach
    void stopAll() throws IOException {
        try {
            for (TenantApplication application : applications.values()) {
                application.close();
            }
        } finally {
            ensemble.close();
        }
    }

    @Test
    void tenantsWorkThroughALeaderKillAndAReloadAndCannotReadEachOthersZnodes() throws Exception {
        startApplications();
        work();
        assertThatNothingWasDenied();

        killLeader();
        work();
        assertThatNothingWasDenied();
        assertThatEachReadsOnlyItsOwnZnodes();

        workDuringAReload();
        work();
        assertThatNothingWasDenied();
        assertThatEachReadsOnlyItsOwnZnodes();
        for (TenantApplication application : applications.values()) {
            application.release();
        }
    }

    private void startApplications() throws Exception {
        String servers = ensemble.connectString();
        applications.put(CURATOR, new CuratorTenant(servers, CURATOR.root(), CURATOR.login()));
        applications.put(KAZOO, ChildTenant.kazoo(servers, KAZOO.root(), KAZOO.login()));
        applications.put(C_CLIENT, ChildTenant.cClient(servers, C_CLIENT.root(), C_CLIENT.login(), directory));
        for (TenantApplication application : applications.values()) {
            application.awaitStart();
        }
    }

    private void work() throws Exception {
        rounds++;
        for (TenantApplication application : applications.values()) {
            application.work("round-" + rounds);
        }
    }

    private void killLeader() throws Exception {
        ServerProcess leader = Operator.makeLeader(ensemble, 1);
        assertThat(leader.words().answer("wchs"))
                .as("the watches that the clients must restore")
                .containsPattern("(?m)^[3-9] connections watching");
        ServerJvm.kill9(leader);
        ensemble.awaitLeader(TIMEOUT);
        leader.start();
        ensemble.awaitServing();
    }

    private void workDuringAReload() throws Exception {
        assertThat(ensemble.servers()).allMatch(server -> grants(server, FORMER) && !grants(server, LATER));
        writeRulesWith(LATER);
        Deadline deadline = Deadline.in(TIMEOUT);
        for (ServerProcess server : ensemble.servers()) {
            while (!grants(server, LATER)) {
                assertThat(deadline.hasPassed())
                        .as("%s has not loaded the rules", server)
                        .isFalse();
                work();
            }
        }
        assertThat(ensemble.servers()).noneMatch(server -> grants(server, FORMER));
    }

    /** The line of the other tenant comes first in one version and last in the other, so every rule moves. */
    private void writeRulesWith(Tenant other) throws IOException, NoSuchAlgorithmException {
        String kept = CURATOR.rule() + KAZOO.rule() + C_CLIENT.rule();
        Path next = Files.writeString(
                directory.resolve("next.rules"), other.equals(FORMER) ? other.rule() + kept : kept + other.rule());
        Files.move(next, directory.resolve("access.rules"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean grants(ServerProcess server, Tenant tenant) {
        return operator(server, "access", "digest:" + tenant.user(), tenant.root())
                .contains(" is granted cdrwa on ");
    }

    private void assertThatNothingWasDenied() {
        assertThat(denials())
                .contains("No request has lacked a grant")
                .contains("Server 1 enforces", "Server 2 enforces", "Server 3 enforces");
    }

    private void assertThatEachReadsOnlyItsOwnZnodes() throws Exception {
        for (Map.Entry<Tenant, TenantApplication> reader : applications.entrySet()) {
            for (Tenant owner : applications.keySet()) {
                String expected = owner.equals(reader.getKey()) ? "ok ok ok" : "NoAuth NoAuth NoAuth";
                for (String path : List.of(owner.root(), owner.root() + "/watched")) {
                    assertThat(reader.getValue().read(path))
                            .as("%s reads %s", reader.getKey().user(), path)
                            .isEqualTo(expected);
                }
            }
        }
        assertThat(denials()).contains("digest:curator ", "digest:kazoo ", "digest:c ");
    }

    private String denials() {
        return operator(ensemble.server(1), "access", "denials");
    }

    private static String operator(ServerProcess server, String... command) {
        return new EmbeddedShell(server.connectString(), "")
                .run("--connect-timeout=60000", "--operator", "-c", String.join(" ", command));
    }
}
