package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares Paddock with ZooKeeper for the seeds that the long check runs; {@code bin/compare} runs more. */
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

        assertThat(comparison.unexplained().map(Difference::text))
                .as("the smallest script is found by: bin/compare --seeds 1 --first-seed %d", seed)
                .isEmpty();
    }

    /** Generated scripts have no short time-outs, because such a session expires whenever the machine stalls. */
    @ParameterizedTest
    @ValueSource(
            ints = {
                Integer.MIN_VALUE,
                -1,
                0,
                1,
                Contestant.TIMEOUT_MIN_MS - 1,
                Contestant.TIMEOUT_MIN_MS,
                Contestant.TIMEOUT_MIN_MS + 1
            })
    void bothGrantTheSameShortTimeout(int requestedMs) throws IOException, InterruptedException {
        assertThat(grantedMs(paddock.target(), requestedMs)).isEqualTo(grantedMs(zookeeper.target(), requestedMs));
    }

    private static int grantedMs(Target target, int requestedMs) throws IOException, InterruptedException {
        try (RawClient client = RawClient.connect(target.server(0))) {
            HandshakeReply reply = client.handshake(
                            Handshake.forNewSession(requestedMs), Deadline.in(Duration.ofMinutes(1)))
                    .orElseThrow();
            Stage.endSession(target, reply);
            return reply.timeoutMs();
        }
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
