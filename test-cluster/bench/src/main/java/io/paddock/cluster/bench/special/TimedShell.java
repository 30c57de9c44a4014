package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.measure.BenchFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs the shell of an installation. */
record TimedShell(Path home, PrintStream progress) {

    /** Returns how long a command takes, with the start of the shell. Throws {@link BenchFailure} if it fails. */
    double seconds(String address, String... words) throws IOException, InterruptedException {
        return run(ProcessBuilder.Redirect.DISCARD, address, words);
    }

    /** Does the same, and writes the command's output to a file. */
    double secondsInto(Path output, String address, String... words) throws IOException, InterruptedException {
        return run(ProcessBuilder.Redirect.to(output.toFile()), address, words);
    }

    private double run(ProcessBuilder.Redirect output, String address, String... words)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(home.resolve("bin/shell.sh").toString(), "-s", address));
        command.addAll(List.of(words));
        long begin = System.nanoTime();
        Process shell = new ProcessBuilder(command).redirectOutput(output).start();
        String remarks = new String(shell.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        if (shell.waitFor() != 0) {
            throw new BenchFailure(String.join(" ", words) + " exited with " + shell.exitValue() + ": " + remarks);
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        progress.printf(Locale.ROOT, "%s: %.1f s%n", String.join(" ", words), seconds);
        return seconds;
    }
}
