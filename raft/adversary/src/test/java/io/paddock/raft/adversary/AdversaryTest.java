package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.adversary.Faults.Fault;
import io.paddock.simulation.weave.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Looks for violations of the guarantees of Raft and admission in simulated ensembles whose network, disks and clocks fail.
 * CONTRIBUTING.md describes longer runs and how to repeat a run.
 */
@Tag("long")
class AdversaryTest {

    private static final int SECONDS = Integer.getInteger("paddock.adversary.seconds", 150);
    /** All bugs are found in far less time, unless the machine is very slow. */
    private static final int SEARCH_SECONDS = 1_200;

    /** Far longer than the runs of one JVM take. */
    private static final int HANG_MINUTES = 25;

    /** For each fix, a kind of fault that triggers the bug if the fix is reverted. */
    private static final Map<String, Fault> FAULTS_BY_FIX = new TreeMap<>(Map.of(
            "RoleChange",
            Fault.HEAR_LEADER_LATE,
            "FlushedAppend",
            Fault.REPEAT_ENTRIES,
            "LatestMembers",
            Fault.CHANGE_MEMBERS,
            "FollowerProgress",
            Fault.WIPE,
            UnsafeEarlyCommit.LEADERS_FLUSH,
            Fault.SLOW_DISK,
            UnsafeEarlyCommit.CHECK_OF_THE_TERM,
            Fault.REPLACE_OLD_ENTRIES,
            OldInstallation.ENDS_WITH_AN_OFFER,
            Fault.LOSE_LEADER_DURING_SNAPSHOT,
            OldInstallation.ONE_AT_A_TIME,
            Fault.LOSE_LEADER_DURING_SNAPSHOT));

    private final long seed = Long.getLong("paddock.seed", 1);

    @Test
    void raftKeepsItsPromisesWhateverFails() throws IOException, InterruptedException {
        Files.deleteIfExists(Path.of("target", "adversary", Adversary.TOTALS));
        List<String> violations = new ArrayList<>();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        for (long left = SECONDS; left > 0; left = TimeUnit.NANOSECONDS.toSeconds(end - System.nanoTime())) {
            print("adversary", seed, (int) left, List.of()).stream()
                    .filter(line -> line.startsWith(Adversary.VIOLATION))
                    .forEach(violations::add);
        }
        assertThat(violations).isEmpty();
    }

    @Test
    void theAdversaryFindsEachFaultWithoutItsFix() throws IOException, InterruptedException {
        List<String> lines = print(
                "adversary-without-fixes",
                seed,
                SEARCH_SECONDS,
                FAULTS_BY_FIX.entrySet().stream().map(Object::toString).toList());

        assertThat(lines)
                .containsAll(FAULTS_BY_FIX.keySet().stream()
                        .map(fix -> Adversary.FOUND + fix)
                        .toList());
    }

    /** Returns the output of {@link Adversary}, which runs in a separate JVM. */
    private static List<String> print(String name, long seed, int seconds, List<String> demonstrations)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(Path.of("target", name)).toAbsolutePath();
        List<String> arguments =
                new ArrayList<>(List.of(Long.toString(seed), Integer.toString(seconds), directory.toString()));
        arguments.addAll(demonstrations);
        List<String> command = Launcher.command(
                directory,
                RaftWeaving.class,
                Adversary.class,
                List.of(
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-D" + Adversary.GROUPS + "=" + Adversary.RUNS_WITH_GROUPS),
                arguments);
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        // A simulation that hangs must not look like a search without violations.
        CompletableFuture.delayedExecutor(HANG_MINUTES, TimeUnit.MINUTES).execute(process::destroyForcibly);
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                System.out.println(line);
                lines.add(line);
            }
            assertThat(process.waitFor()).as("status of the adversary").isZero();
        } finally {
            process.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
        }
        return lines;
    }
}
