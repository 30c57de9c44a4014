package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.adversary.Totals.Sum;
import io.paddock.simulation.weave.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Looks for violations of the guarantees of Raft and admission in simulated ensembles whose network, disks and clocks
 * fail. The amount of work is fixed, so the speed of the machine has no effect on the result.
 */
@Tag("long")
// A search can be asked to take days. HANG_MINUTES bounds each of its JVMs.
@Timeout(value = 30, unit = TimeUnit.DAYS)
class AdversaryTest {

    private static final String RUNS_PROPERTY = "paddock.adversary.runs";
    private static final int RUNS_MIN = 100;
    private static final int RUNS_OF_COMMIT = 15;
    private static final int RUNS_WITH_INCIDENTS = 15;
    /** Killed servers leave about 5 MB behind in each run. */
    private static final int RUNS_PER_JVM = 100;

    /*
     * Any change to the product gives the fixed seeds other runs, so these bounds must hold for any seeds. Of 60 runs
     * with disasters, about 15 have a rollback, 30 have an order, and about two are exempt.
     */
    private static final int DISASTERS_MIN = 60;
    private static final int ROLLBACKS_MIN = 3;
    private static final int ORDERS_MIN = 10;
    /** 100 runs have about 80. */
    private static final int EXPIRIES_MIN = 30;

    /** The search for a reverted safeguard ends with the first violation, usually within five runs. */
    private static final int RUNS_PER_SAFEGUARD_MAX = 100;

    /** Far longer than the runs of one JVM take on a busy machine. */
    private static final int HANG_MINUTES = 40;

    private final long seed = Long.getLong("paddock.seed", 1);

    @Test
    void raftKeepsItsPromisesWhateverFails() throws IOException, InterruptedException {
        int runs = Integer.getInteger(RUNS_PROPERTY, RUNS_MIN);

        Totals totals = search("adversary", seed, runs, Adversary.RUNS_WITHOUT_WITNESS);

        assertThat(totals.of(Sum.RUNS)).isEqualTo(runs);
        // A shorter search repeats a violation, and one with fewer witnesses explores the limits.
        if (runs >= RUNS_MIN && Adversary.RUNS_WITHOUT_WITNESS <= 1) {
            assertThat(totals.of(Sum.RUNS_WITH_DISASTERS))
                    .as("runs with disasters")
                    .isGreaterThanOrEqualTo(DISASTERS_MIN);
            assertThat(totals.of(Sum.RUNS_WITH_ROLLBACK))
                    .as("runs with a rollback")
                    .isGreaterThanOrEqualTo(ROLLBACKS_MIN);
            assertThat(totals.of(Sum.RUNS_WITH_ORDER))
                    .as("runs with a recovery order")
                    .isGreaterThanOrEqualTo(ORDERS_MIN);
            assertThat(totals.of(Sum.EXPIRIES)).as("checked expiries").isGreaterThanOrEqualTo(EXPIRIES_MIN);
            assertThat(totals.of(Sum.RUNS_EXEMPT))
                    .as("exempt runs")
                    .isLessThanOrEqualTo(totals.of(Sum.RUNS_WITH_DISASTERS) / 10);
        }
    }

    /** These runs are too few for statistics. All leave a witness, so that nearly all check every property. */
    @Test
    void theSeedsOfThisCommitRevealNoViolation() throws IOException, InterruptedException {
        long first = CommitSeed.of(Path.of("..", ".."));

        Totals totals = search("adversary-commit", first, RUNS_OF_COMMIT, 0);

        assertThat(totals.of(Sum.RUNS)).isEqualTo(RUNS_OF_COMMIT);
    }

    @Test
    void aRunDependsOnlyOnItsSeed() throws IOException, InterruptedException {
        Path directory = directory("adversary-repeated");

        Output all = simulate(directory, List.of(), List.of(Long.toString(seed), "6"));
        Output last = simulate(directory, List.of(), List.of(Long.toString(seed + 2), "4"));

        assertThat(last.after(Adversary.FINGERPRINT))
                .isEqualTo(all.after(Adversary.FINGERPRINT).subList(2, 6));
    }

    @Test
    void oneSickServerNeverStopsTheOthers() throws IOException, InterruptedException {
        int runs = Integer.getInteger(RUNS_PROPERTY, RUNS_WITH_INCIDENTS);
        Path directory = directory("adversary-incidents");
        Files.deleteIfExists(directory.resolve(Adversary.TOTALS));

        Output output = simulate(
                directory,
                List.of("-D" + Adversary.INCIDENTS + "=true"),
                List.of(Long.toString(seed), Integer.toString(runs)));

        assertThat(output.after(Adversary.VIOLATION)).isEmpty();
        assertThat(output.status()).as("exit status of the simulator").isZero();
        assertThat(Totals.read(directory.resolve(Adversary.TOTALS)).of(Sum.RUNS))
                .isEqualTo(runs);
    }

    @Test
    void theSimulatorNoticesEachRevertedSafeguard() throws IOException, InterruptedException {
        List<String> names = Safeguard.ALL.stream().map(Safeguard::name).toList();
        List<String> arguments =
                new ArrayList<>(List.of(Long.toString(seed), Integer.toString(RUNS_PER_SAFEGUARD_MAX)));
        arguments.addAll(names);

        Output output = simulate(directory("adversary-reverted"), List.of(), arguments);

        assertThat(output.status()).as("exit status of the simulator").isZero();
        assertThat(output.after(Adversary.FOUND)).containsExactlyElementsOf(names);
    }

    /** Fails after the first JVM with a violation. */
    private static Totals search(String name, long firstSeed, int runs, int withoutWitness)
            throws IOException, InterruptedException {
        Path directory = directory(name);
        Files.deleteIfExists(directory.resolve(Adversary.TOTALS));
        List<String> options = List.of(
                "-D" + Adversary.GROUPS + "=" + Adversary.RUNS_WITH_GROUPS,
                "-D" + Adversary.WITHOUT_WITNESS + "=" + withoutWitness);
        for (int done = 0; done < runs; done += RUNS_PER_JVM) {
            long first = firstSeed + done;
            int count = Math.min(RUNS_PER_JVM, runs - done);
            System.out.println("simulates the seeds " + first + " to " + (first + count - 1));
            Output output = simulate(directory, options, List.of(Long.toString(first), Integer.toString(count)));
            String repetition = "to repeat a run: mvn -pl raft/adversary -am test -Dtest='AdversaryTest#raft*'"
                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dpaddock.seed=SEED -D" + RUNS_PROPERTY + "=1 "
                    + String.join(" ", options);
            assertThat(output.after(Adversary.VIOLATION)).as(repetition).isEmpty();
            assertThat(output.status())
                    .as("exit status of the simulator; %s", repetition)
                    .isZero();
        }
        return Totals.read(directory.resolve(Adversary.TOTALS));
    }

    private static Path directory(String name) throws IOException {
        return Files.createDirectories(Path.of("target", name)).toAbsolutePath();
    }

    /** Runs {@link Adversary} in a separate JVM. */
    private static Output simulate(Path directory, List<String> properties, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> options =
                new ArrayList<>(List.of("-Xmx2g", "-Xmn200m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // Only Java on Linux knows huge pages.
        options.addAll(List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages"));
        options.addAll(List.of("-Xms1g", "-XX:InitialCodeCacheSize=48m"));
        options.addAll(properties);
        List<String> all = new ArrayList<>(List.of(directory.toString()));
        all.addAll(arguments);
        Process process = new ProcessBuilder(
                        Launcher.command(directory, RaftWeaving.class, Adversary.class, options, all))
                .redirectErrorStream(true)
                .start();
        // A simulation that hangs must not look like a search without violations.
        CompletableFuture.delayedExecutor(HANG_MINUTES, TimeUnit.MINUTES).execute(process::destroyForcibly);
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                System.out.println(line);
                lines.add(line);
            }
            return new Output(lines, process.waitFor());
        } finally {
            process.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
        }
    }

    private record Output(List<String> lines, int status) {

        /** Returns the rest of each line with this prefix. */
        List<String> after(String prefix) {
            return lines.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }
    }
}
