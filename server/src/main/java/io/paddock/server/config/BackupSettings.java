package io.paddock.server.config;

import java.nio.file.Path;

/**
 * Scheduled backups.
 *
 * @param folder {@code paddock.backupDir}: where they are saved
 * @param intervalHours {@code paddock.backupIntervalHours}: the time between two backups, 0 for none
 * @param kept {@code paddock.backupsKept}: the number of backups that this server keeps
 */
public record BackupSettings(Path folder, int intervalHours, int kept) {
    static final String INTERVAL = "paddock.backupIntervalHours";

    static BackupSettings from(SettingSource source, Path dataDir) throws ConfigException {
        return new BackupSettings(
                source.path("paddock.backupDir", dataDir.resolve("backups")),
                source.number(INTERVAL),
                source.number("paddock.backupsKept"));
    }

    /** Returns whether backups are scheduled. */
    public boolean isScheduled() {
        return intervalHours > 0;
    }
}
