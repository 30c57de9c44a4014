package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Script;
import io.paddock.cluster.script.Step;
import java.io.BufferedInputStream;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/** A file with a script. A recording is one whose first and last line show that it is complete. Immutable. */
public final class ScriptFile implements Traffic {
    private static final String RECORDING = "# Paddock recording, format ";

    static final String FIRST_LINE = RECORDING + 1;
    static final String LAST_LINE = "# end of recording";

    private static final String OUTCOME = " # got ";
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,9}");

    /** A byte takes up to three characters. */
    private static final int LINE_BYTES_MAX = 4 * RecordingProxy.REQUEST_BYTES_MAX;

    private final Path file;
    private final long steps;

    private ScriptFile(Path file, long steps) {
        this.file = file;
        this.steps = steps;
    }

    /** Verifies the file. Fails with its name if it is cut off or not a script. */
    public static ScriptFile open(Path file) throws IOException, InterruptedException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file");
        }
        long steps = read(file, (step, outcome) -> {});
        if (steps == 0) {
            throw new IOException(file + " has no steps");
        }
        return new ScriptFile(file, steps);
    }

    /** Creates a new file that only its owner can read. */
    public static Writer createPrivate(Path file) throws IOException {
        return new BufferedWriter(Channels.newWriter(
                Files.newByteChannel(
                        file,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                StandardCharsets.UTF_8));
    }

    static String line(Step step, OptionalInt outcome) {
        return step.text() + (outcome.isPresent() ? OUTCOME + outcome.getAsInt() : "");
    }

    @Override
    public String description() {
        return String.format(Locale.ROOT, "%s with %,d steps", file, steps);
    }

    @Override
    public void forEach(Sink sink) throws IOException, InterruptedException {
        read(file, sink);
    }

    private static long read(Path file, Sink sink) throws IOException, InterruptedException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            long number = 0;
            long steps = 0;
            boolean lacksEnd = false;
            for (String raw = readLine(in, file); !raw.isEmpty(); raw = readLine(in, file)) {
                String line = raw.strip();
                number++;
                if (line.startsWith(RECORDING) && !line.equals(FIRST_LINE)) {
                    throw new IOException(file + " is a recording in another format; use the release that made it");
                }
                lacksEnd = line.equals(FIRST_LINE) || (lacksEnd && !line.equals(LAST_LINE));
                Optional<Step> step = lacksEnd && !raw.endsWith("\n") ? Optional.empty() : parse(file, number, line);
                if (step.isPresent()) {
                    steps++;
                    sink.accept(step.get(), outcome(line));
                }
            }
            if (lacksEnd) {
                throw new IOException(file + " is cut off at line " + number
                        + ". To replay the part before it, replace that line with: " + LAST_LINE);
            }
            return steps;
        }
    }

    /** Returns the next line with its line feed, or an empty string at the end. */
    private static String readLine(InputStream in, Path file) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (next == 0 || line.size() == LINE_BYTES_MAX) {
                throw new IOException(
                        file + " is neither a recording nor a script. For ZooKeeper's files, name their directory");
            }
            line.write(next);
            if (next == '\n') {
                break;
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private static Optional<Step> parse(Path file, long number, String line) throws IOException {
        try {
            return Script.parseLine(file.toString(), number, line);
        } catch (IllegalArgumentException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        }
    }

    private static OptionalInt outcome(String line) {
        int at = line.lastIndexOf(OUTCOME);
        String word = at < 0 ? "" : line.substring(at + OUTCOME.length());
        return NUMBER.matcher(word).matches() ? OptionalInt.of(Integer.parseInt(word)) : OptionalInt.empty();
    }
}
