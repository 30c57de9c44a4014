package io.paddock.server.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The numbers of files that a file system can still create, and can have in all. */
public record Inodes(long free, long total) {
    /** A snapshot needs a few new files, so a server with fewer inodes is about to stop. */
    private static final long FREE_MIN = 100;

    private static final Pattern COUNTS = Pattern.compile("([0-9]{1,18}) ([1-9][0-9]{0,17})\n");

    /**
     * Asks the program {@code stat}, because Java has no call for this. Waits for the disk. Returns nothing on other systems
     * than Linux, for a file system without a fixed number, and if no process can start.
     */
    public static Optional<Inodes> of(Path directory) {
        ProcessBuilder stat = new ProcessBuilder(
                        "stat", "-f", "-c", "%d %c", directory.toAbsolutePath().toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream output = stat.start().getInputStream()) {
            return parse(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException | OutOfMemoryError noProcessOrThread) {
            return Optional.empty();
        }
    }

    static Optional<Inodes> parse(String output) {
        return Optional.of(COUNTS.matcher(output))
                .filter(Matcher::matches)
                .map(counts -> new Inodes(Long.parseLong(counts.group(1)), Long.parseLong(counts.group(2))));
    }

    /** Returns whether too few are left for a server. */
    public boolean areUsedUp() {
        return free < FREE_MIN;
    }
}
