package io.paddock.cluster.bench.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Measures a server from outside: its heap with the JDK's tools, its memory and files with the operating system. */
public final class JvmProbe {
    private static final double KIB_PER_MIB = 1024;
    private static final double BYTES_PER_MIB = 1 << 20;
    private static final List<String> USED = List.of("S0U", "S1U", "EU", "OU");

    private JvmProbe() {}

    /** Returns the used heap after a full collection, in MiB; empty if the JDK's tools are missing. */
    public static OptionalDouble heapMib(ProcessHandle process) throws InterruptedException {
        Path tools = Path.of(System.getProperty("java.home"), "bin");
        if (!Files.isExecutable(tools.resolve("jcmd")) || !Files.isExecutable(tools.resolve("jstat"))) {
            return OptionalDouble.empty();
        }
        String pid = Long.toString(process.pid());
        run(List.of(tools.resolve("jcmd").toString(), pid, "GC.run"));
        return used(run(List.of(tools.resolve("jstat").toString(), "-gc", pid)));
    }

    /** Returns the stacks of all threads. It needs the JDK's tools. */
    public static String stacks(ProcessHandle process) throws InterruptedException {
        Path tool = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return run(List.of(tool.toString(), "-J-XX:TieredStopAtLevel=1", Long.toString(process.pid()), "Thread.print"));
    }

    private static String run(List<String> command) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the used heap in MiB, from the output of {@code jstat -gc}, which is in KiB. */
    static OptionalDouble used(String output) {
        List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
        if (lines.size() < 2) {
            return OptionalDouble.empty();
        }
        List<String> titles = words(lines.get(0));
        List<String> values = words(lines.get(1));
        double kib = 0;
        for (int i = 0; i < Math.min(titles.size(), values.size()); i++) {
            if (USED.contains(titles.get(i)) && !values.get(i).equals("-")) {
                kib += Double.parseDouble(values.get(i).replace(',', '.'));
            }
        }
        return OptionalDouble.of(kib / KIB_PER_MIB);
    }

    private static List<String> words(String line) {
        return new ArrayList<>(List.of(line.strip().split("\\s+", -1)));
    }

    /** Returns the resident memory of the process in MiB; empty if {@code /proc} does not provide it. */
    public static OptionalDouble memoryMib(ProcessHandle process) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> Double.parseDouble(line.replaceAll("[^0-9]", "")) / KIB_PER_MIB)
                    .findFirst();
        } catch (NoSuchFileException noSuchSystem) {
            return OptionalDouble.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the size of all files below a folder, in MiB. Files that are deleted meanwhile count as 0. */
    public static double filesMib(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.mapToLong(JvmProbe::length).sum() / BYTES_PER_MIB;
        } catch (IOException e) {
            throw new UncheckedIOException(String.format(Locale.ROOT, "the files of %s", folder), e);
        }
    }

    private static long length(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.size(file) : 0;
        } catch (NoSuchFileException gone) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
