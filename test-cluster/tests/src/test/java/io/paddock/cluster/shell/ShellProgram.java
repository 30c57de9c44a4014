package io.paddock.cluster.shell;

import io.paddock.backupfile.BackupReader;
import io.paddock.cluster.ensemble.ClassLocation;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Runs single commands of the shell, each in a separate process, as scripts do. */
public final class ShellProgram {
    private static final Path DEPENDENCIES = Path.of("..", "..", "shell", "target", "runtime-class-path");
    private static final Pattern SHELL = Pattern.compile(".*[/\\\\]paddock-shell-.*(?<!-tests)\\.jar");

    private final String servers;
    private final String classPath;

    /** Connects to these servers. */
    public ShellProgram(String servers) throws IOException {
        this.servers = servers;
        this.classPath = classPath();
    }

    /** Returns the jars that users have. With the class path of the tests, a command takes twice the processor time. */
    private static String classPath() throws IOException {
        String jar = Arrays.stream(System.getProperty("java.class.path").split(Pattern.quote(File.pathSeparator), -1))
                .filter(entry -> SHELL.matcher(entry).matches())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("expected the shell's jar on the class path"));
        // Without Maven, the list of dependencies may be older than the classes of formats.
        String formats = ClassLocation.of(BackupReader.class).toString();
        return String.join(
                File.pathSeparator, jar, formats, Files.readString(DEPENDENCIES).strip());
    }

    /** Returns everything that the command prints. */
    public String run(String... words) throws IOException {
        Process process = builder(words).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Returns everything that the command prints, with a file as its standard input. */
    public String runWithInput(Path input, String... words) throws IOException {
        Process process = builder(words).redirectInput(input.toFile()).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Returns the bytes that the command writes to standard output. */
    public byte[] standardOutput(String... words) throws IOException {
        Process process = builder(words)
                .redirectErrorStream(false)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.getInputStream().readAllBytes();
    }

    /** Runs a command whose standard output is a pipe without a reader. Returns its exit status and its errors. */
    public String runWithoutReader(String... words) throws IOException, InterruptedException {
        Process process = builder(words).redirectErrorStream(false).start();
        process.getInputStream().close();
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + " " + errors;
    }

    /** Starts a command that prints to a file. */
    public Process start(Path output, String... words) throws IOException {
        return builder(words).redirectOutput(output.toFile()).start();
    }

    private ProcessBuilder builder(String... words) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                "io.paddock.shell.Shell",
                "--connect-timeout=60000",
                "--server=" + servers));
        command.addAll(List.of(words));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }
}
