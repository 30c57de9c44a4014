package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares Paddock with ZooKeeper for the seeds that every build runs; {@code bin/compare} runs more. */
final class CompareTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int SEEDS = 60;
    private static final int REQUESTS = 200;

    private static Contestant zookeeper;
    private static Contestant paddock;
    private static Arena arena;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        zookeeper = Contestant.fresh(ServerKind.ZOOKEEPER, 1, List.of());
        paddock = Contestant.fresh(ServerKind.PADDOCK, 1, List.of());
        arena = new Arena(zookeeper, paddock, KnownDifferences.all());
    }

    @AfterAll
    static void stop() throws IOException {
        zookeeper.close();
        paddock.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void paddockAndZooKeeperBehaveTheSame(long seed) throws IOException, InterruptedException {
        Comparison comparison = compare(seed);
        if (!comparison.unexplained().isEmpty()) {
            // Some behaviour of ZooKeeper depends on timing, such as when it closes an older connection. Only a
            // difference that occurs again is a defect.
            comparison
                    .unexplained()
                    .ifPresent(once -> System.out.println("seed " + seed + ", tried again: " + once.text()));
            comparison = compare(seed);
        }

        assertThat(comparison.unexplained().map(Difference::text))
                .as("the smallest script is found by: bin/compare --seeds 1 --first-seed %d", seed)
                .isEmpty();
    }

    private static Comparison compare(long seed) throws IOException, InterruptedException {
        try {
            return arena.compare(ScriptGenerator.generate(seed, ScriptShape.alone(REQUESTS)));
        } catch (UnfinishedRunException e) {
            arena.keepFiles();
            throw e;
        }
    }

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + SEEDS);
    }
}
