package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.sessions.Scene;
import io.paddock.cluster.faults.sessions.SessionCase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SoakMainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--fast",
                "--seconds",
                "--seconds x",
                "--servers 2",
                "--faults kill,fire",
                "--waves 2 --skip-waves 2",
                "--founders 4",
                "--stalls fire",
                "--stalls volume:tired",
                "--stalls volume:leader:follower",
                "--stalls volume=data",
                "--stalls volume:death",
                "--stalls any:observer --servers 3",
                "--stalls any --unprivileged",
                "--stalls any --saturate",
                "--sessions fire",
                "--sessions any --stalls any",
                "--sessions any --allowance 3",
                "--previous-release",
                "--pause-limit 3000"
            })
    void anInvalidCommandLineIsExplained(String line) {
        assertThat(run(line)).isEqualTo(2);
        assertThat(progress.toString(StandardCharsets.UTF_8))
                .startsWith("soak: ")
                .contains("bin/soak --help");
    }

    @Test
    void theCommandThatRepeatsARoundHasAllOptionsThatMatter() {
        String line = "--seconds 1 --seed 9 --servers 5 --observers 1 --tls --linearizable --small-memory --upgrade"
                + " --waves 2 --skip-waves 1 --faults kill,one-way --quick-start";
        SoakOptions options = SoakCommandLine.parse(List.of(line.split(" ", -1)));

        assertThat(options.commandFor(9, options.setup().orElseThrow())).isEqualTo("bin/soak " + line);
    }

    @Test
    void theCommandThatRepeatsStallsHasAllOptionsThatMatter() {
        String line = "--seconds 1 --seed 9 --servers 3 --tls --stalls thread=timer:leader,any --tick-time 4000"
                + " --pause-limit 6000 --old-servers 2";
        SoakOptions options = SoakCommandLine.parse(List.of(line.split(" ", -1)));

        assertThat(options.commandFor(9, options.setup().orElseThrow())).isEqualTo("bin/soak " + line);
    }

    @Test
    void theCommandThatRepeatsCasesOfSessionsHasAllOptionsThatMatter() {
        String line = "--seconds 1 --seed 9 --servers 3 --waves 5 --tick-time 1000 --sessions no-quorum,tree-cache:any"
                + " --allowance 2 --previous-release";
        SoakOptions options = SoakCommandLine.parse(List.of(line.split(" ", -1)));

        assertThat(options.commandFor(9, options.setup().orElseThrow())).isEqualTo("bin/soak " + line);
    }

    @Test
    void theSeedDrawsEveryCaseOfSessionsAndAlwaysTheSameScenes() {
        SessionOptions any = SoakCommandLine.parse(List.of("--sessions", "any")).sessions();

        assertThat(any.draw(1, 200)).extracting(Scene::kind).containsOnly(SessionCase.values());
        assertThat(any.draw(1, 20)).isEqualTo(any.draw(1, 20)).isNotEqualTo(any.draw(2, 20));
    }

    @ParameterizedTest
    @CsvSource({"500, 5000", "2000, 6000", "4000, 12000"})
    void aStallMayPauseWritesForTwiceThePromisedTime(String tickMs, long pauseMs) {
        SoakOptions options = SoakCommandLine.parse(List.of("--stalls", "any", "--tick-time", tickMs));

        assertThat(options.stalls().limits().pause()).hasMillis(pauseMs);
    }

    @Test
    void theOptionsOfADrawnEnsembleSelectItAgain() {
        List<Setup> drawn = LongStream.range(0, 200).mapToObj(Setup::draw).toList();

        assertThat(drawn).extracting(Setup::founders).containsOnly(1, 2, 3, 4, 5);
        for (Setup setup : Set.copyOf(drawn)) {
            assertThat(SoakCommandLine.parse(List.of(setup.options().split(" ", -1)))
                            .setup())
                    .contains(setup);
        }
    }

    @Test
    void eachLossIsDrawnWithEachResizingAndAllCircumstancesTogether() {
        Stream<IncidentPlan> worst = IntStream.range(0, 1 << 16)
                .mapToObj(choice -> IncidentPlan.of(new Fault(FaultKind.INCIDENT, 0, 1, choice)))
                .filter(plan -> plan.circumstances().size() == IncidentPlan.Circumstance.values().length);

        assertThat(worst.distinct()).hasSize(IncidentPlan.Loss.values().length * IncidentPlan.Resizing.values().length);
    }

    @Test
    void theSeedDrawsTheEnsembleUnlessAnOptionDescribesIt() {
        assertThat(SoakCommandLine.parse(List.of("--seed", "1")).setup()).isEmpty();
        assertThat(SoakCommandLine.parse(List.of("--observers", "0")).setup()).contains(Setup.PLAIN);
    }

    @Test
    void theLastValueOfARepeatedOptionCounts() {
        SoakOptions options = SoakCommandLine.parse(List.of("--faults", "kill", "--faults", "pause,pause"));

        assertThat(options.faults()).containsExactly(FaultKind.PAUSE, FaultKind.PAUSE);
    }

    @Test
    void theHelpListsOptionsFaultsAndBugs() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("--seconds N", "this time (60)", "power-cut", "planted bugs:")
                .doesNotContain(IsolatedRun.OPTION);
    }

    @Test
    void aSeedAlwaysDrawsTheSameFaults() {
        List<FaultKind> all = List.of(FaultKind.values());

        assertThat(Fault.draw(5, all, 3))
                .hasSize(3)
                .isEqualTo(Fault.draw(5, all, 3))
                .isNotEqualTo(Fault.draw(6, all, 3));
    }

    @Test
    void sessionsSurviveTheSlowRecoveryOfAllServers() {
        assertThat(SoakCommandLine.parse(List.of()).sessionTimeoutMs()).isEqualTo(40_000);
        assertThat(SoakCommandLine.parse(List.of("--recovery", "300")).sessionTimeoutMs())
                .isEqualTo(600_000);
    }

    private int run(String line) {
        return SoakMain.run(
                List.of(line.split(" ", -1)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(progress, true, StandardCharsets.UTF_8));
    }
}
