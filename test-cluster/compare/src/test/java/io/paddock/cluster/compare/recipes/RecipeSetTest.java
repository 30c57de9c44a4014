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
import java.util.List;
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
