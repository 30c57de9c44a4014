package io.paddock.server.storage.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the backup with which an operator replaces a damaged store. */
public final class NewestBackup {

    private NewestBackup() {}

    /** Returns the newest complete backup that this server has saved in this folder. Fails if the folder hangs. */
    public static Optional<Path> in(Path folder, int server) throws IOException {
        return new BackupListing(new BackupFolder(folder, server), Backups.thisMachine(() -> false))
                .current().stream().findFirst().map(backup -> folder.resolve(backup.name()));
    }
}
