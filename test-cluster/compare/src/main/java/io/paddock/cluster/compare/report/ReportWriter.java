package io.paddock.cluster.compare.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prints a report and writes its files. */
public final class ReportWriter {
    /** The default of the option {@code --report}. */
    public static final String DEFAULT_DIRECTORY = "compare-report";

    private static final String PAGE = "report.html";
    private static final String JSON = "report.json";

    private ReportWriter() {}

    /** Creates the directory and removes an earlier report, so that a long run fails at its start if it cannot write. */
    public static void prepare(Path directory) throws IOException {
        try {
            Files.createDirectories(directory);
            Files.delete(Files.createTempFile(directory, "report", null));
            Files.deleteIfExists(directory.resolve(PAGE));
            Files.deleteIfExists(directory.resolve(JSON));
        } catch (IOException e) {
            throw new IOException(
                    "cannot write the report to " + directory + " (" + e + "); choose another directory with --report",
                    e);
        }
    }

    /**
     * Prints the table, and replaces {@code report.html} and {@code report.json} in the directory, which it creates if
     * necessary. Returns the exit status of the command.
     */
    public static int publish(Report report, Path directory, PrintStream out) throws IOException {
        out.print(TerminalReport.of(report));
        save(report, directory);
        out.println("Wrote " + directory.resolve(PAGE) + " and " + directory.resolve(JSON));
        return report.exitStatus();
    }

    /** Replaces the two files without printing anything. */
    public static void save(Report report, Path directory) throws IOException {
        Files.createDirectories(directory);
        write(directory.resolve(PAGE), HtmlReport.of(report));
        write(directory.resolve(JSON), JsonReport.of(report));
    }

    private static void write(Path file, String text) throws IOException {
        // Files.writeString would reject half of a surrogate pair.
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
