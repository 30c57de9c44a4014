package io.paddock.shell;

import io.paddock.provision.file.OwnerOnlyFiles;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.output.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The file with the history: PADDOCK_HISTORY, or .paddock_history in the home folder. */
final class HistoryFile {
    private final Map<String, String> environment;

    HistoryFile(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Returns the file, which only its owner can read. If that cannot be arranged, prints a remark and returns nothing.
     */
    Optional<Path> prepare(Output output) {
        String name = environment.getOrDefault(
                "PADDOCK_HISTORY",
                Path.of(environment.getOrDefault("HOME", "."), ".paddock_history")
                        .toString());
        Path file = Path.of(name).toAbsolutePath();
        try {
            if (Files.notExists(file)) {
                OwnerOnlyFiles.createFolders(file.getParent());
                OwnerOnlyFiles.create(file, new byte[0]);
            } else {
                OwnerOnlyFiles.restrict(file);
            }
            return Optional.of(file);
        } catch (IOException e) {
            output.remark("Cannot save the history: " + FileFailures.reason(e));
            return Optional.empty();
        }
    }
}
