package io.paddock.server.ensemble.reconfig;

import io.paddock.server.config.EnsembleMember;
import java.util.List;
import java.util.Optional;

/**
 * Checks the secure client ports of a reconfig. ZooKeeper 3.10 closes a port that a member's new line omits. Paddock
 * keeps its ports until it stops, so it must not report that an unencrypted port is gone.
 */
record ClientPortChange(List<EnsembleMember> before, List<EnsembleMember> wanted) {

    /** Returns the reason to reject the reconfig. */
    Optional<String> obstacle() {
        for (EnsembleMember line : wanted) {
            if (before.stream().anyMatch(old -> old.id() == line.id() && closesPort(old, line))) {
                return Optional.of("a reconfig cannot close a port of server " + line.id()
                        + "; edit its line on every server, and restart them one at a time");
            }
        }
        return Optional.empty();
    }

    private static boolean closesPort(EnsembleMember old, EnsembleMember line) {
        return line.secureClientAddress().isNone()
                ? !old.secureClientAddress().isNone()
                : line.clientAddress().isNone() && !old.clientAddress().isNone();
    }
}
