package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.simulation.weave.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/** Runs {@link Adversary} for the tests. */
final class Simulator {

    static final String RUNS_PROPERTY = "paddock.adversary.runs";

    /** Killed servers leave about 5 MB behind in each run. */
    private static final int RUNS_PER_JVM = 100;

    /** Far longer than the runs of one JVM take on a busy machine. */
    private static final int HANG_MINUTES = 40;

    /** The last CPU of a thread, among the fields after its name in {@code /proc}. */
    private static final int PROCESSOR_FIELD = 36;

    private Simulator() {}

    /** Fails after the first JVM with a violation. */
    static Totals search(String name, long firstSeed, int runs, int withoutWitness)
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

    static Path directory(String name) throws IOException {
        return Files.createDirectories(Path.of("target", name)).toAbsolutePath();
    }

    /** Runs {@link Adversary} in a separate JVM. */
    static Output simulate(Path directory, List<String> properties, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> options =
                new ArrayList<>(List.of("-Xmx2g", "-Xmn200m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        // Only Java on Linux knows huge pages.
        options.addAll(List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages"));
        options.addAll(List.of("-Xms1g", "-XX:InitialCodeCacheSize=48m"));
        // Simulated threads end early, so their main loops would stay in the interpreter.
        options.add("-XX:Tier3BackEdgeThreshold=2000");
        // Java's collections and pools depend on this number, and so would the run of a seed.
        options.add("-XX:ActiveProcessorCount=2");
        options.addAll(properties);
        List<String> all = new ArrayList<>(List.of(directory.toString()));
        all.addAll(arguments);
        List<String> command = new ArrayList<>(onOneCpu());
        command.addAll(Launcher.command(directory, RaftWeaving.class, Adversary.class, options, all));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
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

    /**
     * Returns the words that keep a command on the CPU of this thread. Only one simulated thread runs at a time, and
     * handing its turn to another CPU costs more than staying.
     */
    private static List<String> onOneCpu() throws IOException {
        if (!OS.LINUX.isCurrentOs()) {
            return List.of();
        }
        String stat = Files.readString(Path.of("/proc/thread-self/stat"));
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return List.of("taskset", "-c", afterName[PROCESSOR_FIELD]);
    }

    record Output(List<String> lines, int status) {

        /** Returns the rest of each line with this prefix. */
        List<String> after(String prefix) {
            return lines.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }
    }
}
