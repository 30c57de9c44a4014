package io.paddock.cluster.client;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An interactive program that reads one command per line and prints its answers later. Owned by one thread. */
public final class ChildDialogue implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Path output;
    private final Process process;
    private int heard;

    private ChildDialogue(Path output, Process process) {
        this.output = output;
        this.process = process;
    }

    /** Starts the program. */
    public static ChildDialogue with(List<String> command) throws IOException {
        Path output = Files.createTempFile("paddock-dialogue-", ".out");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new ChildDialogue(output, process);
    }

    /** Sends a line and skips everything printed before. */
    public void send(String line) throws IOException {
        heard = text().length();
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Waits until the program has printed all of these texts since the last line was sent, in any order. */
    public void hear(String... answers) throws InterruptedException {
        for (String answer : answers) {
            Deadline.in(TIMEOUT).await("'" + answer + "' in the answer of\n" + text(), () -> unread().contains(answer));
        }
    }

    /** Returns everything printed since the last line was sent. */
    public String unread() {
        return text().substring(heard);
    }

    /** Waits until the program ends and returns its exit status. */
    int end() throws InterruptedException {
        if (!process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("expected the program to end after\n" + text());
        }
        return process.exitValue();
    }

    private String text() {
        try {
            return Files.readString(output, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the program if it is running, and deletes its output. */
    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        process.onExit().join();
        Files.delete(output);
    }
}
