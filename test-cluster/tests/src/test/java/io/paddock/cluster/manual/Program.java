package io.paddock.cluster.manual;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A process whose output a test reads while it runs. */
record Program(Process process, Path output) {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Starts the process, with its standard output in a new file of the directory. */
    static Program start(ProcessBuilder builder, Path directory) throws IOException {
        Path output = Files.createTempFile(directory, "output", ".txt");
        return new Program(builder.redirectOutput(output.toFile()).start(), output);
    }

    /** Returns the complete lines so far, without trailing spaces. */
    List<String> lines() {
        try {
            String text = Files.readString(output);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(String::stripTrailing)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean endsWith(String line) {
        List<String> lines = lines();
        return !lines.isEmpty() && lines.get(lines.size() - 1).equals(line);
    }

    void awaitLastLine(String line) throws InterruptedException {
        await("the last line is " + line, () -> endsWith(line));
    }

    /** Waits for the first line with this prefix, and returns the rest of it. */
    String awaitValue(String prefix) throws InterruptedException {
        await("a line begins with " + prefix, () -> lines().stream().anyMatch(line -> line.startsWith(prefix)));
        return lines().stream()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    int awaitExit() throws InterruptedException {
        await("the program exits", () -> !process.isAlive());
        return process.exitValue();
    }

    void await(String statement, Deadline.Condition condition) throws InterruptedException {
        try {
            Deadline.in(TIMEOUT).await(statement, condition);
        } catch (DeadlinePassedException e) {
            throw new AssertionError(e.getMessage() + "; the output is " + lines(), e);
        }
    }

    void kill() throws InterruptedException {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }
}
