package io.paddock.cluster.compare.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recipes recover from the troubles that Paddock's own limits cause. {@code paddock compare} has those of an ensemble. */
@Tag("release")
final class RecipeSetTest {
    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("paddock.recipeSeconds", 60));
    private static final EnsembleSettings STANDALONE = EnsembleSettings.of(ServerKind.PADDOCK, 1);

    /** Longer than the retries of each recipe. */
    private static final Duration TROUBLE = Duration.ofSeconds(8);

    @Test
    void recipesRecoverFromAListThatWasTooLongForThem() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(STANDALONE);
                RecipeSet recipes = start(ensemble.server(1))) {
            recipes.growList();
            stirAndHold(recipes);
            awaitCount(ensemble.server(1), "zk_long_replies_rejected", 1);
            recipes.shrinkList();

            assertThat(recipes.unrecovered()).isEmpty();
        }
    }

    @Test
    void recipesRecoverAfterAnotherClientHasTakenTheirMemory() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(STANDALONE.withJvmArgument(GreedyClient.SMALL_BUDGET));
                RecipeSet recipes = start(ensemble.server(1))) {
            ServerProcess server = ensemble.server(1);
            RawClient greedy = GreedyClient.at(server.address(), LIMIT);
            stirAndHold(recipes);
            awaitCount(server, "zk_watches_rejected", 1);
            awaitCount(server, "zk_ephemerals_rejected", 1);
            greedy.close();

            assertThat(recipes.unrecovered()).isEmpty();
            assertThat(server.log()).content().contains("refused client 127.0.0.1: no memory is left for its");
        }
    }

    @ParameterizedTest
    @EnumSource(ServerKind.class)
    void recipesRecoverAfterTheirIdentitiesHaveLackedMemory(ServerKind kind) throws Exception {
        try (LocalEnsemble ensemble =
                        LocalEnsemble.start(EnsembleSettings.of(kind, 1).withJvmArgument(GreedyClient.SMALL_BUDGET));
                RecipeSet recipes = start(ensemble.server(1))) {
            RawClient greedy = GreedyClient.at(ensemble.server(1).address(), LIMIT);
            for (CuratorFramework client : recipes.clients()) {
                authenticate(client.getZookeeperClient().getZooKeeper(), 10);
            }
            stirAndHold(recipes);
            greedy.close();

            assertThat(recipes.unrecovered()).isEmpty();
            if (kind == ServerKind.PADDOCK) {
                assertThat(ensemble.server(1).log()).content().contains("no memory for another identity");
            }
        }
    }

    @Test
    void recipesRecoverAfterNoQuorumHasHadDiskSpace() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3))) {
            ServerProcess server = ensemble.server(1);
            server.start();
            ensemble.server(2).startWith(List.of("-Dpaddock.diskReserveBytes=1000000G"));
            ensemble.server(3).start();
            ensemble.awaitServing();
            try (RecipeSet recipes = start(server)) {
                ensemble.server(3).stop();
                awaitCount(server, "zk_disk_rejects_growth", 1);
                stirAndHold(recipes);
                ensemble.server(3).start();

                assertThat(recipes.unrecovered()).isEmpty();
                assertThat(server.log()).content().contains("refused client 127.0.0.1: its request adds data");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void recipesRecoverAfterAnOperatorHasBlockedOrSlowedThem(int rate) throws Exception {
        EnsembleSettings settings =
                STANDALONE.withConfig("DigestAuthenticationProvider.superDigest", "super:xQJmxLMiHGwaqBvst5y6rkB6HQs=");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                RecipeSet recipes = start(ensemble.server(1));
                OfficialClient operator = OfficialClient.connect(ensemble.connectString(), 40_000)) {
            operator.zookeeper().addAuthInfo("digest", "super:admin".getBytes(UTF_8));
            String limit = "rate=" + rate + " seconds=15 digest:" + RecipeSet.USER;
            operator.zookeeper().setData("/zookeeper/paddock/limit", limit.getBytes(UTF_8), -1);
            recipes.stir();
            Deadline deadline = Deadline.in(LIMIT);
            while (limitsOf(operator).contains(RecipeSet.USER)) {
                assertThat(deadline.hasPassed())
                        .as("the limit has outlasted its time")
                        .isFalse();
                Deadline.pause();
            }

            assertThat(recipes.unrecovered()).isEmpty();
        }
    }

    /** The application sends them with the clients of its recipes. */
    @ParameterizedTest
    @EnumSource(ServerKind.class)
    void recipesRecoverFromWritesThatAreTooLargeOrCostly(ServerKind kind) throws Exception {
        try (LocalEnsemble ensemble =
                        LocalEnsemble.start(EnsembleSettings.of(kind, 1).withJvmArgument("-Djute.maxbuffer=4000000"));
                RecipeSet recipes = start(ensemble.server(1))) {
            List<ACL> addresses = IntStream.range(0, 5000)
                    .mapToObj(i -> new ACL(Perms.ALL, new Id("ip", "127.0." + i / 250 + "." + i % 250)))
                    .toList();
            recipes.clients().get(0).create().withACL(addresses).forPath("/guarded");
            recipes.stir();
            for (CuratorFramework client : recipes.clients()) {
                ZooKeeper own = client.getZookeeperClient().getZooKeeper();
                authenticate(own, 400);
                List<ACL> creators = IntStream.rangeClosed(1, Perms.ALL)
                        .mapToObj(permissions -> new ACL(permissions, Ids.AUTH_IDS))
                        .toList();
                List<RecipeSet.Step> writes = List.of(
                        () -> own.create("/own", null, creators, CreateMode.PERSISTENT_SEQUENTIAL),
                        () -> own.multi(Collections.nCopies(1000, Op.setData("/guarded", null, -1))),
                        () -> own.multi(Collections.nCopies(100_001, Op.check("/", -1))));
                for (RecipeSet.Step write : writes) {
                    assertThat(RecipeSet.succeeds(write) && kind == ServerKind.PADDOCK)
                            .as("Paddock accepts it")
                            .isFalse();
                }
            }

            assertThat(recipes.unrecovered()).isEmpty();
            if (kind == ServerKind.PADDOCK) {
                assertThat(ensemble.server(1).log())
                        .content()
                        .contains(
                                "Send fewer creations at once (client 127.0.0.1, session 0x",
                                "Split the multi (client 127.0.0.1, session 0x",
                                "refused client 127.0.0.1: its multi has more than");
            }
        }
    }

    private static void authenticate(ZooKeeper client, int identities) {
        for (int i = 0; i < identities; i++) {
            client.addAuthInfo("digest", ("user" + i + ":password").getBytes(UTF_8));
        }
    }

    /** Some recipes give up at ZooKeeper's QuotaExceeded too. */
    @Test
    void recipesRecoverFromAHardQuotaIfTheyDoOnZooKeeper() throws Exception {
        List<String> onZooKeeper = unrecoveredFromQuota(ServerKind.ZOOKEEPER);

        assertThat(onZooKeeper).doesNotContain("CuratorCache", "InterProcessMutex");
        assertThat(unrecoveredFromQuota(ServerKind.PADDOCK)).isSubsetOf(onZooKeeper);
    }

    private static List<String> unrecoveredFromQuota(ServerKind kind) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                        EnsembleSettings.of(kind, 1).withJvmArgument("-Dzookeeper.enforceQuota=true"));
                RecipeSet recipes = start(ensemble.server(1))) {
            CuratorFramework client = recipes.clients().get(0);
            String limits = Quotas.limitPath(recipes.root());
            StatsTrack quota = new StatsTrack();
            quota.setCountHardLimit(1);
            client.create().creatingParentsIfNeeded().forPath(limits, quota.getStatsBytes());
            client.create().forPath(Quotas.statPath(recipes.root()), new StatsTrack().getStatsBytes());
            assertThat(RecipeSet.succeeds(() -> client.create().forPath(recipes.root() + "/more")))
                    .isFalse();
            stirAndHold(recipes);
            quota.setCountHardLimit(1000);
            client.setData().forPath(limits, quota.getStatsBytes());
            return recipes.unrecovered();
        }
    }

    @ParameterizedTest
    @EnumSource(ServerKind.class)
    void recipesRecoverFromAServerThatWasReadOnly(ServerKind kind) throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(kind, 2)
                .withConfig("localSessionsEnabled", "true")
                .withConfig("localSessionsUpgradingEnabled", "true")
                .withJvmArgument("-Dreadonlymode.enabled=true");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ServerProcess server = ensemble.server(1);
            Deadline.in(LIMIT).await("the server accepts writes", () -> acceptsWrites(server));
            try (RecipeSet recipes = RecipeSet.start(server.connectString(), server.connectString(), LIMIT, true)) {
                ensemble.server(2).kill9();
                Deadline.in(LIMIT)
                        .await(
                                "a recipe has a read-only session",
                                () -> recipes.clients().stream().anyMatch(RecipeSetTest::isReadOnly));
                stirAndHold(recipes);
                ensemble.server(2).start();
                Deadline.in(LIMIT).await("the server accepts writes again", () -> acceptsWrites(server));

                assertThat(recipes.unrecovered()).isEmpty();
            }
        }
    }

    private static boolean acceptsWrites(ServerProcess server) {
        try {
            return server.words().answer("isro").equals("rw");
        } catch (IOException silent) {
            return false;
        }
    }

    private static boolean isReadOnly(CuratorFramework client) {
        try {
            return client.getZookeeperClient().getZooKeeper().getState() == ZooKeeper.States.CONNECTEDREADONLY;
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }

    @ParameterizedTest
    @EnumSource(ServerKind.class)
    void recipesRecoverAfterTheirClientsHaveNotReadTheirReplies(ServerKind kind) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(kind, 1));
                StallingRelay relay = new StallingRelay(ensemble.server(1).address());
                RecipeSet recipes = RecipeSet.start(relay.connectString(), ensemble.connectString(), LIMIT)) {
            recipes.clients().get(0).create().forPath("/large", new byte[500_000]);
            CompletableFuture<Boolean> end = new CompletableFuture<>();
            relay.stallUntil(end);
            for (CuratorFramework client : recipes.clients()) {
                for (int i = 0; i < 16; i++) {
                    client.getData().inBackground().forPath("/large");
                }
            }
            stirAndHold(recipes);
            end.complete(true);

            assertThat(recipes.unrecovered()).isEmpty();
        }
    }

    private static String limitsOf(OfficialClient operator) throws Exception {
        return new String(operator.zookeeper().getData("/zookeeper/paddock/limits", false, null), UTF_8);
    }

    /** A supervisor restarts a server that has exited for lack of space. */
    @ParameterizedTest
    @EnumSource(ServerKind.class)
    void recipesRecoverAfterAnotherProgramHasFilledTheDisk(ServerKind kind, @TempDir Path disk) throws Exception {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=256m", "tmpfs", disk.toString()) == 0, "cannot mount");
        EnsembleSettings settings = EnsembleSettings.of(kind, 1)
                .withConfig("dataLogDir", disk.resolve("log").toString())
                .withConfig("preAllocSize", "64");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                RecipeSet recipes = start(ensemble.server(1))) {
            ServerProcess server = ensemble.server(1);
            Path filler = disk.resolve("filler");
            if (kind == ServerKind.PADDOCK) {
                fill(filler, 8 << 20);
                awaitCount(server, "zk_disk_rejects_growth", 1);
                stirAndHold(recipes);
                Files.delete(filler);
            } else {
                fill(filler, 0);
                recipes.stir();
                server.awaitExit(Deadline.in(LIMIT));
                Files.delete(filler);
                server.start();
            }

            assertThat(recipes.unrecovered()).isEmpty();
        } finally {
            assertThat(run("umount", disk.toString())).isZero();
        }
    }

    private static void fill(Path file, long leftBytes) throws IOException {
        byte[] page = new byte[4096];
        try (OutputStream out = Files.newOutputStream(file)) {
            while (file.toFile().getUsableSpace() > leftBytes) {
                out.write(page);
            }
        }
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor();
    }

    private static RecipeSet start(ServerProcess server) throws IOException, InterruptedException {
        return RecipeSet.start(server.connectString(), server.connectString(), LIMIT);
    }

    /** Lets the trouble last until the recipes have used up their retries. */
    private static void stirAndHold(RecipeSet recipes) throws InterruptedException {
        recipes.stir();
        Deadline end = Deadline.in(TROUBLE);
        Deadline.in(LIMIT).await("the end of the trouble", end::hasPassed);
    }

    private static void awaitCount(ServerProcess server, String metric, long least) throws InterruptedException {
        Deadline.in(LIMIT).await(metric + " reaches " + least, () -> count(server, metric) >= least);
    }

    private static long count(ServerProcess server, String metric) {
        try {
            return Long.parseLong(server.words().monitor().getOrDefault(metric, "0"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
