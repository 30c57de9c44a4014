package io.paddock.cluster.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program in another language and returns its result. */
public final class ChildCommand {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private ChildCommand() {}

    /** Waits until the program ends. Kills it if it takes too long; its status is then not zero. */
    public static Result run(List<String> command) throws IOException, InterruptedException {
        return run(command, TIMEOUT);
    }

    /** The same for a program that may need more time. */
    public static Result run(List<String> command, Duration timeout) throws IOException, InterruptedException {
        Path output = Files.createTempFile("paddock-client-", ".out");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
            int status = process.waitFor();
            return new Result(status, String.join(" ", command) + "\n" + text(output));
        } finally {
            Files.delete(output);
        }
    }

    private static String text(Path output) throws IOException {
        return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    }

    /** The exit status, and the command with everything it printed. */
    public record Result(int status, String output) {}
}
