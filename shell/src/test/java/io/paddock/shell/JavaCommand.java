package io.paddock.shell;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Command lines that start Java. */
final class JavaCommand {
    /** As bin/shell.sh does: start-up counts. */
    static final List<String> QUICK =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto", "-Xlog:disable", "-Xlog:all=off");

    private JavaCommand() {}

    /** Runs a class with a main method, with the class path of these tests. */
    static List<String> of(List<String> options, String mainClass, String... words) {
        return withClassPath(classPathOfTheTests(), options, mainClass, words);
    }

    private static String classPathOfTheTests() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    /** Runs the shell, quick to start: from its jar if the build made one of these classes. */
    static List<String> ofShell(String... words) {
        return PackagedShell.ofThisBuild()
                .map(shell -> {
                    List<String> options = new ArrayList<>(QUICK);
                    options.addAll(shell.archiveOptions(QUICK));
                    return withClassPath(shell.classPath(), options, "io.paddock.shell.Shell", words);
                })
                .orElseGet(() -> of(QUICK, "io.paddock.shell.Shell", words));
    }

    /** Writes a {@code bin/shell.sh} below this directory that runs {@link #ofShell}. */
    static void installShell(Path directory) throws IOException {
        Path script = Files.createDirectory(directory.resolve("bin")).resolve("shell.sh");
        Files.writeString(script, "#!/bin/sh\nexec '" + String.join("' '", ofShell()) + "' \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /** Runs the shell with the logging of an installation, which does not have the Log4j of these tests. */
    static List<String> ofShellWithoutLog4j(String... words) {
        String classPath = Stream.of(classPathOfTheTests().split(File.pathSeparator, -1))
                .filter(entry -> !entry.contains("log4j"))
                .collect(Collectors.joining(File.pathSeparator));
        return withClassPath(classPath, QUICK, "io.paddock.shell.Shell", words);
    }

    /** Runs a class with a main method, with this class path. */
    static List<String> withClassPath(String classPath, List<String> options, String mainClass, String... words) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(options);
        command.add("-cp");
        command.add(classPath);
        command.add(mainClass);
        command.addAll(List.of(words));
        return command;
    }
}
