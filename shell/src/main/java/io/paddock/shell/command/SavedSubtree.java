package io.paddock.shell.command;

import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.SavedZnode;
import io.paddock.provision.Markers;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.SavedZnodes;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.snapshot.BackupInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A subtree from a backup instead of a server. */
public record SavedSubtree(BackupDescription backup, Collection<FetchedZnode> znodes) {

    /**
     * Returns the znodes without those below {@code /zookeeper}, parents first. Their stats count no
     * children. The markers of the whole snapshot are added to {@code markers}.
     *
     * @param isMarker decides by the path whether a znode is a marker
     * @throws ShellFailure if the snapshot cannot be read or does not contain the root of the subtree
     */
    public static SavedSubtree read(Path snapshot, String root, Predicate<String> isMarker, Markers markers) {
        TreeMap<String, FetchedZnode> found = new TreeMap<>(ZnodePaths.ORDER);
        BackupDescription backup;
        try {
            backup = new BackupInput(snapshot).read(saved -> {
                String path = saved.path();
                if (isMarker.test(path)) {
                    markers.and(znode(saved));
                }
                if (ZnodePaths.isWithin(root, path) && !ZnodePaths.isWithin("/zookeeper", path)) {
                    found.put(path, znode(saved));
                }
            });
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot read " + snapshot + ": " + FileFailures.reason(e));
        }
        if (!found.containsKey(root)) {
            throw ShellFailure.refused("The backup " + snapshot + " has no znode " + root);
        }
        return new SavedSubtree(backup, found.values());
    }

    private static FetchedZnode znode(SavedZnode saved) {
        FetchedZnode znode = SavedZnodes.fetched(saved.path(), saved, 0);
        // As if all children had been deleted again.
        znode.stat().setCversion(2 * Math.max(0, saved.stat().childCreates()));
        return znode;
    }
}
