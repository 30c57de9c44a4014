package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The user's directory for rollback files. They have earlier secrets, which must stay out of checkouts. */
final class RollbackDirectory {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String PREFIX = "paddock-backup-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "\\d{8}-\\d{6}-\\d{3}-\\d+\\.json");
    private static final Duration KEPT_AGE = Duration.ofDays(30);
    private static final int KEPT_FILES = 100;

    private final Path directory;

    /** Fails if the user has no home directory, as in some containers. */
    RollbackDirectory(Map<String, String> environment) {
        this.directory = absolute(environment.getOrDefault("XDG_STATE_HOME", ""))
                .or(() -> absolute(environment.getOrDefault("HOME", System.getProperty("user.home")))
                        .map(home -> home.resolve(".local/state")))
                .orElseThrow(() -> ShellFailure.usage("There is no home directory for the rollback file; nothing was"
                        + " changed. Set XDG_STATE_HOME, name a file with --backup, or keep none with --no-backup"))
                .resolve("paddock/rollback");
    }

    private static Optional<Path> absolute(String name) {
        return Optional.of(Path.of(name)).filter(Path::isAbsolute);
    }

    /** Returns the name for a new file. Jobs that share a home directory may apply in the same millisecond. */
    Path newFile(Instant now) {
        return directory.resolve(
                PREFIX + STAMP.format(now) + "-" + ProcessHandle.current().pid() + ".json");
    }

    /** Deletes the files that are both old and followed by many others. A file that the user has renamed stays. */
    void deleteOld(Instant now) throws IOException {
        String limit = PREFIX + STAMP.format(now.minus(KEPT_AGE));
        List<String> old;
        try (Stream<Path> files = Files.list(directory)) {
            old = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(NAME.asMatchPredicate())
                    .sorted(Comparator.reverseOrder())
                    .skip(KEPT_FILES)
                    .filter(name -> name.compareTo(limit) < 0)
                    .toList();
        }
        for (String name : old) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }
}
