package io.paddock.shell.snapshot;

import io.paddock.backupfile.SavedZnode;
import io.paddock.shell.session.ServerExtension;
import java.util.Optional;

/** Finds out whether a backup has access rules. {@code docs/internals/formats.md} describes their znodes. Not thread-safe. */
public final class SavedRules {
    private static final String PARENT = ServerExtension.FEATURES + "/rules/";

    private Optional<Boolean> isEnforcedByCommand = Optional.empty();
    private boolean isEnforcedByFile;
    private int tenants;

    /** Takes each znode of the backup. */
    public void take(SavedZnode znode) {
        if (znode.path().startsWith(PARENT + "tenant-")) {
            tenants++;
        } else if (znode.path().equals(PARENT + "mode")) {
            isEnforcedByCommand = Optional.of(enforces(znode));
        } else if (znode.path().equals(PARENT + "file")) {
            isEnforcedByFile = enforces(znode);
        }
    }

    private static boolean enforces(SavedZnode znode) {
        return "enforce".equals(ServerExtension.values(znode.data()).get("mode"));
    }

    /** Returns whether it has enforced rules, or a tenant. */
    public boolean protectAnything() {
        return isEnforcedByCommand.orElse(isEnforcedByFile) || tenants > 0;
    }
}
