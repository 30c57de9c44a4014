package io.paddock.cluster.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes the incidents of the runbooks about clients, runs their commands, and compares the output except for its
 * numbers. {@code -Dgolden.rewrite=true} puts the output into the pages.
 */
final class ClientRunbooksTest {
    private static final Pattern STEP = Pattern.compile("(?ms)^(   \\$ bin/shell.sh ([^\n]*)\n)(.*?)(?=^   ```)");
    private static final String SUPER = "super:secret";
    private static final int TIMEOUT_MS = 30_000;

    private static LocalEnsemble ensemble;
    private static EmbeddedShell shell;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("maxSessionTimeout", String.valueOf(TIMEOUT_MS))
                .withConfig(
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest(SUPER)));
        shell = new EmbeddedShell(ensemble.connectString(), SUPER);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    @Test
    void aFloodingClientIsFoundAndSlowedWithoutLosingItsConnection() throws Exception {
        shell.run("create", "/carts");
        try (OfficialClient flood = logIn("shop:leaked")) {
            IntStream.range(0, 100).forEach(request -> writeUntilClosed(flood.zookeeper()));
            soon().await(
                            "the flood leads",
                            () -> shell.run("top", "-n", "1").matches("(?s).*\\d{3} .* /carts.*digest:shop.*"));

            follow("a-client-floods-the-ensemble", UnaryOperator.identity());

            assertThat(flood.disconnections()).isZero();
        }
    }

    private static void writeUntilClosed(ZooKeeper client) {
        client.setData(
                "/carts",
                new byte[100],
                -1,
                (code, path, context, stat) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        writeUntilClosed(client);
                    }
                },
                null);
    }

    @Test
    void aStuckLockOfCuratorPassesToItsWaiter() throws Exception {
        try (CuratorFramework holder = curator("billing:a");
                CuratorFramework waiter = curator("reports:b")) {
            new InterProcessMutex(holder, "/jobs/invoices").acquire();
            FutureTask<Boolean> acquired = new FutureTask<>(
                    () -> new InterProcessMutex(waiter, "/jobs/invoices").acquire(2, TimeUnit.MINUTES));
            new Thread(acquired, "waiter").start();
            soon().await("a waiter", () -> shell.run("locks", "/").contains("waits"));
            String session = "0x"
                    + Long.toHexString(
                            holder.getZookeeperClient().getZooKeeper().getSessionId());

            follow("a-lock-is-stuck", line -> line.replaceFirst("0x\\w+", session));

            assertThat(acquired.get()).isTrue();
        }
    }

    @Test
    void theFirstWaiterOfASemaphoreIsNotNamedAsItsHolder() throws Exception {
        try (CuratorFramework holder = curator("first:a");
                CuratorFramework waiter = curator("second:b")) {
            InterProcessSemaphoreMutex held = new InterProcessSemaphoreMutex(holder, "/semaphore");
            held.acquire();
            FutureTask<Boolean> acquired = new FutureTask<>(
                    () -> new InterProcessSemaphoreMutex(waiter, "/semaphore").acquire(2, TimeUnit.MINUTES));
            new Thread(acquired, "waiter").start();
            soon().await(
                            "two leases",
                            () -> shell.run("ls", "/semaphore/leases").contains(","));

            String printed = shell.run("locks", "/semaphore");
            held.release();

            assertThat(acquired.get()).isTrue();
            assertThat(printed)
                    .matches("LOCK.*\n/semaphore +holds .*digest:first\n/semaphore +waits .*digest:second\n");
        }
    }

    private static CuratorFramework curator(String login) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(ensemble.connectString())
                .retryPolicy(new RetryOneTime(100))
                .authorization("digest", login.getBytes(StandardCharsets.UTF_8))
                .build();
        client.start();
        return client;
    }

    @Test
    void aLeakedPasswordLosesItsAccessAndOtherUsersKeepTheirs(@TempDir Path directory) throws Exception {
        String shop = "digest:" + DigestAuthenticationProvider.generateDigest("shop:leaked");
        String audit = "digest:" + DigestAuthenticationProvider.generateDigest("audit:other");
        shell.run("create", "/shop", "", shop + ":cdrwa");
        shell.run("create", "/shop/prices", "7", shop + ":r," + audit + ":r");
        Path password = Files.writeString(directory.resolve("new-password"), "fresh\n");
        try (OfficialClient intruder = logIn("shop:leaked")) {
            intruder.zookeeper().getData("/shop/prices", false, null);

            follow("a-password-has-leaked", line -> line.replace("new-password", password.toString()));

            assertThatThrownBy(() -> intruder.zookeeper().getData("/shop/prices", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
        for (String login : List.of("shop:fresh", "audit:other")) {
            assertThat(new EmbeddedShell(ensemble.connectString(), login).run("get", "/shop/prices"))
                    .startsWith("7");
        }
    }

    private static OfficialClient logIn(String login) throws Exception {
        OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
        client.zookeeper().addAuthInfo("digest", login.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(1));
    }

    private static void follow(String name, UnaryOperator<String> adapt) throws IOException {
        ManualSection section = new ManualSection("docs/recover/clients.md#" + name);
        String page = section.text();
        String actual = STEP.matcher(page)
                .replaceAll(step -> Matcher.quoteReplacement(step.group(1).replaceFirst("0x\\w+", adapt.apply("0x0"))
                        + run(adapt.apply(step.group(2))).replaceAll("(?m)^(?=.)", "   ")));
        if (Boolean.getBoolean("golden.rewrite")) {
            section.rewrite(actual);
        }
        assertThat(STEP.matcher(page).results()).hasSizeGreaterThan(3);
        assertThat(masked(actual)).isEqualTo(masked(section.text()));
    }

    /** Leaves out the problems of this machine's disk, and the remark on sessions that another test has abandoned. */
    private static String run(String line) {
        if (line.startsWith("health")) {
            return shell.run(status -> status <= 1, line.split(" ", -1))
                    .replaceFirst("(?s).*(NOTICE: Operators[^\n]*\n[^\n]*\n).*", "...\n$1");
        }
        return shell.run(line.split(" ", -1)).replaceFirst("Sessions with unknown users.*\n", "");
    }

    private static String masked(String page) {
        return page.replaceAll("(?<= )(0x\\w+|[\\d.]+( [kM]?B)?|(\\d+[hms])+)(?=\\s)", "#")
                .replaceAll(" +", " ");
    }
}
