package io.paddock.server.storage.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the backup with which an operator replaces a damaged store. */
public final class NewestBackup {

    private NewestBackup() {}

    /** Returns the newest complete backup that this server has saved in this folder. */
    public static Optional<Path> in(Path folder, int server) throws IOException {
        return new BackupFolder(folder, server)
                .saved().stream().findFirst().map(backup -> folder.resolve(backup.name()));
    }
}
