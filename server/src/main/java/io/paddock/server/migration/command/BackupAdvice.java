package io.paddock.server.migration.command;

import io.paddock.server.config.BackupSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;

/** Tells the operator of a migration or an import how backups work from now on. */
public final class BackupAdvice {

    private BackupAdvice() {}

    /** Returns what happens to ZooKeeper's files, followed by the alternatives. */
    public static String of(ServerConfig config) {
        return "Backups: once Paddock serves, it moves version-2 aside, so a job that copies that directory fails.\n"
                + schedule(config);
    }

    /** Like {@link #of}, for an import, which cannot require that ZooKeeper is disabled. */
    public static String afterImport(ServerConfig config) throws IOException {
        if (!new TakeoverFiles(DataDirectory.of(config)).needsDisabledZooKeeper()) {
            return of(config);
        }
        return "Backups: version-2 stays, because ZooKeeper 3.4 or 3.5 would start empty without it, so a job that copies"
                + " it saves old data. Disable ZooKeeper's service, and run '" + Launcher.migrateCommand()
                + " finalize " + MigrateArguments.DISABLED + "' once Paddock serves.\n" + schedule(config);
    }

    static String schedule(ServerConfig config) {
        BackupSettings backups = config.backups();
        String scheduled = backups.isScheduled()
                ? "Paddock saves a backup every " + backups.intervalHours() + " h in " + backups.folder() + "."
                : "For a daily backup in " + backups.folder() + ", add paddock.backupIntervalHours=24 to the"
                        + " configuration (ZOO_CFG_EXTRA in a container); it counts from the server's next start.";
        return scheduled + " Let your job copy that directory, or run '" + Launcher.shellCommand()
                + " snapshot save FILE' (docs/recover/backups.md).";
    }
}
