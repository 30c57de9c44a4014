package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the command with real ensembles. A scenario that is "not reached" fails its test. The six servers and their clients
 * need both cores to recover in time.
 */
@Tag("surface")
@Tag("timed")
@Tag("alone")
final class ScenarioCommandTest {
    /** Twice the 10 s that {@code bin/soak} allows by default, at the same tick. */
    private static final String RECOVERY = " --recovery 20";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    @Test
    @Tag("release")
    void bothSystemsKeepTheirGuaranteesWhenTheLeaderIsKilled() throws Exception {
        int status = run("--scenarios leader-killed --quick-start" + RECOVERY);

        assertThat(status).as(output()).isZero();
        assertThat(output()).contains("violation: 0", "Both systems kept their guarantees", " restart ");
        assertThat(output()).contains("(--quick-start: not the JVM options of production)");
        assertThat(directory.resolve("report.html")).content().contains("JVM options of Paddock", "TieredStopAtLevel");
    }

    /**
     * The long tick and sync limit keep the old leader answering after the election. Only this test runs the servers with the
     * JVM options of production.
     */
    @Test
    @Tag("release")
    void aPlantedBugIsAViolationAndZooKeeperIsJudgedByItsOwnGuarantees() throws Exception {
        int status = run("--scenarios deposed-leader --plant stale-sync --sync-limit 20 --tick-time 8000");

        assertThat(status).as(output()).isEqualTo(1);
        assertThat(output())
                .contains("[ 1/1] deposed-leader", "deposed-leader: violation")
                .doesNotContain("\n  ZooKeeper: ");
        for (String file : List.of("report.html", "report.json")) {
            assertThat(directory.resolve(file))
                    .content()
                    .contains("Paddock with stale-sync: a read after sync missed an acknowledged write", "is cut off");
        }
    }

    /** {@link MarginCommandTest} runs the other scenarios. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    @Tag("release")
    void noScenarioOrScheduleShowsAViolationOfEitherSystem() throws Exception {
        String names = Scenario.GENERAL.stream().map(Scenario::name).collect(Collectors.joining(","));

        int status = run("--scenarios " + names + " --schedules 1 --quick-start" + RECOVERY);

        assertThat(status).as(output()).isZero();
        assertThat(output()).contains("violation: 0", "\nsame: ", "Both systems kept their guarantees", " restart ");
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    @Tag("release")
    void recipesRecoverFromEachTroubleOnBothSystems() throws Exception {
        int status = run("--scenarios recipes --quick-start" + RECOVERY);

        assertThat(status).as(output()).isZero();
        assertThat(output()).contains("same: " + Scenario.RECIPES.size());
    }

    @Test
    @Tag("release")
    void zooKeeperCanBeComparedWithItself() throws Exception {
        int status = run("--scenarios leader-killed --right zookeeper --quick-start" + RECOVERY);

        assertThat(status).as(output()).isZero();
        assertThat(output()).contains("ZooKeeper A", "ZooKeeper B", "violation: 0");
    }

    @AfterEach
    void deleteTheFilesOfPlantedBugs() throws IOException {
        Matcher kept =
                Pattern.compile("Paddock with \\S+ logs and data are in (.+)").matcher(output());
        while (kept.find()) {
            try (Stream<Path> files = Files.walk(Path.of(kept.group(1)))) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private int run(String line) throws InterruptedException {
        String[] arguments = Stream.concat(
                        Arrays.stream(line.split(" ", -1)), Stream.of("--report", directory.toString()))
                .toArray(String[]::new);
        return CompareMain.run(arguments, new PrintStream(out, true, StandardCharsets.UTF_8));
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
