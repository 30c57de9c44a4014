package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The user's directory for rollback files. They have earlier secrets, which must stay out of checkouts. */
final class RollbackDirectory {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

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
        return directory.resolve("paddock-backup-" + STAMP.format(now) + "-"
                + ProcessHandle.current().pid() + ".json");
    }
}
