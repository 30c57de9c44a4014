package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.script.Script;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares ensembles of three while servers die, and checks that the comparison finds planted defects. */
final class CompareEnsemblesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Path MALFORMED =
            Path.of("src", "test", "resources", "golden", "malformed-requests-take-a-zxid-or-have-half-an-effect");
    private static final int REQUESTS = 40;
    private static final int EVENT_XID = -1;

    private static Contestant zookeeper;
    private static Contestant paddock;
    private static Arena arena;

    @BeforeAll
    static void start() throws IOException, InterruptedException, ExecutionException {
        FutureTask<Contestant> starting = new FutureTask<>(() -> Contestant.fresh(ServerKind.ZOOKEEPER, 3, List.of()));
        new Thread(starting, "start-zookeeper").start();
        paddock = Contestant.fresh(ServerKind.PADDOCK, 3, List.of());
        zookeeper = starting.get();
        arena = new Arena(zookeeper, paddock, KnownDifferences.all());
    }

    @AfterAll
    static void stop() throws IOException {
        zookeeper.close();
        paddock.close();
    }

    /** This test kills the leader; {@link #aWriteThatIsLostWhenAServerDiesIsFound} kills a follower. */
    @Test
    void bothEnsemblesBehaveTheSameAlsoWhenAServerDies() throws IOException, InterruptedException {
        long seed = Long.getLong("paddock.seed", 1);
        Script script = ScriptGenerator.generate(seed, ScriptShape.ensemble(REQUESTS, 1));
        Optional<Difference> found = difference(script);

        assertThat(found.map(Difference::text))
                .as(
                        "repeat it with: bin/compare --left zookeeper:3 --right paddock:3 --requests %d --failovers 1"
                                + " --seeds 1 --first-seed %d",
                        REQUESTS, seed)
                .isEmpty();
    }

    private static Optional<Difference> difference(Script script) throws IOException, InterruptedException {
        try {
            return arena.compare(script).unexplained();
        } catch (UnfinishedRunException e) {
            arena.keepFiles();
            throw e;
        }
    }

    @Test
    void anEventThatOneServerLosesIsFound() throws IOException, InterruptedException {
        Script script = Script.parse("planted", """
                ann open timeout=400000 readOnly=no server=2
                bob open timeout=400000 readOnly=no server=0
                ann exists path=$/a watch=1
                bob create path=$/a data= acl=[31:world:anyone] flags=0
                """);
        List<InetSocketAddress> servers = new ArrayList<>(paddock.target().servers());
        try (TamperingProxy proxy = TamperingProxy.before(
                servers.get(2), frame -> ByteBuffer.wrap(frame).getInt() == EVENT_XID ? List.of() : List.of(frame))) {
            servers.set(2, proxy.address());

            Difference found =
                    planted(script, Contestant.running("tampered", servers).target());

            assertThat(found.left().map(Observation::what)).contains(Observation.EVENT);
            assertThat(found.stepNumber()).isEqualTo(3);
        }
    }

    @Test
    void aWriteThatIsLostWhenAServerDiesIsFound() throws IOException, InterruptedException {
        Script script = Script.parse("planted", """
                ann open timeout=400000 readOnly=no server=2
                ann create path=$/a data= acl=[31:world:anyone] flags=0
                all failover of=follower
                ann exists path=$/a watch=0
                """);
        Target honest = paddock.target();
        Target forgetful = new Target("forgetful", honest.servers(), (role, before) -> {
            Target after = honest.crashes().kill(role, before);
            delete("/planted/a", after.server(0));
            return after;
        });

        Difference found = planted(script, forgetful);

        assertThat(found.field()).isEqualTo("err");
        assertThat(found.rightValue()).isEqualTo("-101");
    }

    @Test
    void aServerThatSurvivesItsKillIsFound() throws IOException, InterruptedException {
        Script script = Script.parse("planted", """
                ann open timeout=400000 readOnly=no server=1
                all failover of=follower
                """);
        Target immortal = new Target("immortal", paddock.target().servers(), (role, before) -> before);

        Difference found = planted(script, immortal);

        assertThat(found.left().map(Observation::what)).contains("closed-by-server");
        assertThat(found.right()).isEmpty();
    }

    @Test
    void anAbortedRunReportsTheStepAndTheReason() throws IOException, InterruptedException {
        Script script = Script.parse("stuck", """
                ann open timeout=400000 readOnly=no server=1
                all failover of=leader
                """);
        Target notOurs =
                Contestant.running("somebody's", paddock.target().servers()).target();

        assertThatThrownBy(() -> ScriptRunner.run(notOurs, script, "stuck"))
                .isInstanceOf(UnfinishedRunException.class)
                .hasMessageContaining("on somebody's, at step 1 (all failover of=leader)")
                .hasMessageContaining("can only kill servers that this process started");
        runNothing(zookeeper, "stuck");
    }

    @Test
    void paddockAnswersMalformedWritesLikeAStandaloneZooKeeper() throws IOException, InterruptedException {
        Script script = Script.parse("malformed", Files.readString(Path.of(MALFORMED + ".script")));

        assertThat(ScriptRunner.run(paddock.target(), script, "malformed").text())
                .isEqualTo(Files.readString(Path.of(MALFORMED + ".expected")));
        runNothing(zookeeper, "malformed");
    }

    /** Creates and deletes a root znode on this side too, so that the counters of "/" stay equal on both sides. */
    private static void runNothing(Contestant contestant, String root) throws IOException, InterruptedException {
        ScriptRunner.run(contestant.target(), new Script("nothing", List.of()), root);
    }

    private static Difference planted(Script script, Target tampered) throws IOException, InterruptedException {
        Transcript left = ScriptRunner.run(zookeeper.target(), script, "planted");
        Transcript right = ScriptRunner.run(tampered, script, "planted");
        return Comparison.of(left, right, KnownDifferences.all())
                .unexplained()
                .orElseThrow(() -> new AssertionError("no difference between\n" + left.text() + right.text()));
    }

    private static void delete(String path, InetSocketAddress server) throws IOException, InterruptedException {
        try (RawClient client = RawClient.openSession(server, (int) TIMEOUT.toMillis())) {
            assertThat(client.call(Requests.delete(1, path), Deadline.in(TIMEOUT))
                            .error())
                    .isZero();
            client.call(Requests.closeSession(2), Deadline.in(TIMEOUT));
        }
    }
}
