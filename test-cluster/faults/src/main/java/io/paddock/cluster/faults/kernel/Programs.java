package io.paddock.cluster.faults.kernel;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Runs short programs of the system. */
public final class Programs {
    private Programs() {}

    /**
     * Runs a program until it exits.
     *
     * @throws IOException if it is missing or fails; the message contains its output
     */
    public static void run(Object... words) throws IOException {
        feed("", words);
    }

    /** Does the same, with a short text as the program's input. */
    static void feed(String input, Object... words) throws IOException {
        List<String> command = Arrays.stream(words).map(String::valueOf).toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream out = process.getInputStream()) {
            String output = new String(out.readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException(command.get(0) + " exited with status " + process.exitValue() + ": " + output);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + command.get(0) + " ran");
        }
    }

    /** Compiles the C file {@code name.c} next to a class, and returns the result. */
    public static Path compile(Class<?> owner, String name, Path folder, String... options) throws IOException {
        Path source = folder.resolve(name + ".c");
        Path result = folder.resolve(name);
        try (InputStream in = owner.getResourceAsStream(name + ".c")) {
            Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
        }
        List<Object> words = new ArrayList<>(List.of("cc", "-O2", "-o", result, source));
        words.addAll(List.of(options));
        run(words.toArray());
        return result;
    }
}
