package io.paddock.server.admin.operations;

import io.paddock.backupfile.SavedZnode;
import io.paddock.path.ZnodePath;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.RuleMode;
import io.paddock.server.security.rules.RuleRecords;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Judges what a restore would do to the client limits and the access rules. The backup replaces the limits. Of the rules,
 * it brings back only the records that the ensemble lacks. May wait for the disk.
 *
 * @param saved the znodes of the backup from {@link OperatorPaths#ROOT} down
 */
record RestoredSettings(List<SavedZnode> saved, CurrentTree tree, AccessControl control) {

    /** Returns why this client must not restore the backup. */
    Optional<String> obstacleFor(Sender sender) {
        if (!sender.isTrusted() && changesLimits()) {
            return Optional.of("it has other client limits, which only a trusted operator may change");
        }
        List<SavedZnode> records = saved.stream()
                .filter(znode -> ZnodePath.isChild(znode.path(), ZnodePath.RULES))
                .toList();
        if (records.isEmpty()) {
            return Optional.empty();
        }
        if (!control.current().isShared()) {
            return Optional.of(
                    "it has access rules that the ensemble's format cannot hold; run 'upgrade finalize' first");
        }
        boolean addsRecords = records.stream()
                .filter(znode -> !ZnodePath.nameOf(znode.path()).startsWith(RuleRecords.PART))
                .anyMatch(znode -> !tree.znode(znode.path()).exists());
        if (!sender.isTrusted() && addsRecords) {
            return Optional.of("it has access rules or tenants, which only a trusted operator may add");
        }
        RuleRecords read = new RuleRecords();
        records.forEach(znode -> read.take(
                ZnodePath.nameOf(znode.path()), Optional.of(dataOf(znode).array())));
        return obstacleOfMode(read.book(), control.current().rules().book());
    }

    private Optional<String> obstacleOfMode(RuleBook backup, RuleBook present) {
        boolean keepsMode = tree.znode(RuleRecords.pathOf(RuleRecords.MODE)).exists();
        RuleMode after = new RuleBook(
                        keepsMode ? present.mode() : backup.mode(),
                        present.file().or(backup::file),
                        new TreeMap<>())
                .effectiveMode();
        boolean wasEnforced = present.effectiveMode() == RuleMode.ENFORCE;
        if (after != RuleMode.ENFORCE && (wasEnforced || backup.effectiveMode() == RuleMode.ENFORCE)) {
            return Optional.of("access rules are enforced " + (wasEnforced ? "now" : "in the backup")
                    + ", and would not be afterwards; run 'access mode enforce' first");
        }
        return after == RuleMode.ENFORCE && !wasEnforced && !control.mayEnforce()
                ? Optional.of("its access rules cannot be enforced, because " + AccessControl.OPEN_PEERS)
                : Optional.empty();
    }

    private boolean changesLimits() {
        Optional<SavedZnode> limits = saved.stream()
                .filter(znode -> znode.path().equals(ZnodePath.CLIENT_LIMITS))
                .findFirst();
        // As a container or a TTL znode, it would later vanish with the limits.
        boolean isTransient = limits.filter(znode -> znode.stat().owner() != 0).isPresent();
        Bytes data = limits.map(RestoredSettings::dataOf).orElse(Bytes.EMPTY);
        return isTransient || !limitsIn(data).equals(limitsIn(tree.data(ZnodePath.CLIENT_LIMITS)));
    }

    private static Bytes dataOf(SavedZnode znode) {
        return Optional.ofNullable(znode.data()).map(Bytes::of).orElse(Bytes.EMPTY);
    }

    private static Set<ClientLimit> limitsIn(Bytes data) {
        return ClientLimit.decode(data.isNull() ? "" : new String(data.array(), StandardCharsets.UTF_8)).stream()
                .filter(limit -> limit.isInForce(System.currentTimeMillis()))
                .collect(Collectors.toSet());
    }
}
