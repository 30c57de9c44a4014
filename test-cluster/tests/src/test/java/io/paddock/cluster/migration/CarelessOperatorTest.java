package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.packages.Installation;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Migrations with mistakes. {@code -Dpaddock.migration.seeds=N} draws more of them, {@code -Dpaddock.migration.slips=A,B}
 * names the mistakes instead, and {@code -Dpaddock.migration.release=COMMIT} runs an earlier release.
 */
final class CarelessOperatorTest {
    @TempDir
    private static Path folder;

    private static Path home;

    @BeforeAll
    static void install() throws Exception {
        String commit = System.getProperty("paddock.migration.release", "");
        home = commit.isEmpty() ? Installation.unpackInto(folder).home() : installRelease(commit);
    }

    private static Path installRelease(String commit) throws Exception {
        Path jar = Path.of(ReleasedBuild.of(commit).classPath().split(File.pathSeparator, -1)[0]);
        String script =
                "cd \"$1\" && mkdir -p \"$2/lib/server\" && cp -r ../../bin ../../conf \"$2\" && cp -r *.jar lib \"$2/lib/server\"";
        ChildCommand.Result result = ChildCommand.run(
                List.of("bash", "-c", script, "bash", jar.getParent().toString(), folder.toString()));
        assertThat(result.status()).as(result.output()).isZero();
        return folder;
    }

    @Test
    void aStandaloneServerRejectsStepsThatWouldLoseData() throws Exception {
        assertThat(Operator.migrate(
                        home,
                        1,
                        List.of(Slip.LOSE_ACL, Slip.DELETE_OPEN_LOG, Slip.MOVE_LOG_DIRECTORY, Slip.WRITE_LARGE_ZNODE)))
                .contains(
                        "but its files end at",
                        "Proved: ZooKeeper and the copy have",
                        "Proved: the copy has the digest",
                        "lack the ACL of /secret",
                        "-Djute.maxbuffer=");
    }

    @Test
    void anEnsembleOutvotesABadCopyAndTakesBackASingleMachine() throws Exception {
        assertThat(Operator.migrate(
                        home,
                        3,
                        List.of(
                                Slip.DELETE_OLD_FILES,
                                Slip.OPEN_ACL_ON_ONE,
                                Slip.GO_BACK_ALONE,
                                Slip.SWITCH_UNLISTED_OBSERVER,
                                Slip.LIST_ABSENT_SERVER)))
                .contains(
                        "is not ZooKeeper's tree",
                        "Difference: ",
                        "does not include server 4",
                        "correct the server.N lines");
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("paddock.migration.seeds", 1)).map(run -> Applications.SEED + run);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachStepKeepsTreeAndAccessOrIsRejectedWhileTheServiceRuns(long seed) throws Exception {
        List<Slip> slips = draw(seed);
        int servers = slips.stream().anyMatch(Slip::needsEnsemble) ? 3 : 1;
        try {
            assertThat(Operator.migrate(home, servers, slips))
                    .contains("Paddock serves on", "Nothing of Paddock keeps");
        } catch (Exception | AssertionError failure) {
            throw new AssertionError("with -Dpaddock.seed=" + seed + ", " + slips + ": " + failure, failure);
        }
    }

    /** Draws one mistake before each step. Odd seeds leave out those that need an ensemble. */
    private static List<Slip> draw(long seed) {
        String named = System.getProperty("paddock.migration.slips", "");
        if (!named.isEmpty()) {
            return new ArrayList<>(
                    Stream.of(named.split(",")).map(Slip::valueOf).toList());
        }
        SplittableRandom random = new SplittableRandom(seed);
        List<Slip> slips = new ArrayList<>();
        for (String step : Operator.STEPS) {
            List<Slip> possible = Stream.of(Slip.values())
                    .filter(slip -> slip.precedes(step) && (seed % 2 == 0 || !slip.needsEnsemble()))
                    .toList();
            slips.add(possible.get(random.nextInt(possible.size())));
        }
        return slips;
    }
}
