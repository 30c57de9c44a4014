package io.paddock.cluster.faults.stall;

import io.paddock.cluster.faults.locks.HolderChange;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The fate of the locks in some stalls.
 *
 * @param changes the locks that passed to a waiter
 * @param soundDisconnections how often a holder at a sound server lost its connection
 */
public record LockResult(List<HolderChange> changes, long soundDisconnections) {
    /** Copies the list. */
    public LockResult {
        changes = List.copyOf(changes);
    }

    static LockResult sum(List<LockResult> results) {
        return new LockResult(
                results.stream().flatMap(result -> result.changes().stream()).toList(),
                results.stream().mapToLong(LockResult::soundDisconnections).sum());
    }

    /** Returns the change of the holder with the smallest margin. */
    Optional<HolderChange> closest() {
        return changes.stream().min(Comparator.comparing(HolderChange::margin));
    }

    String text() {
        long overlaps =
                changes.stream().filter(each -> !each.overlap().isZero()).count();
        return changes.size() + " locks passed on"
                + closest().map(LockResult::marginText).orElse("")
                + (overlaps == 0 ? "" : ", " + overlaps + " overlaps")
                + (soundDisconnections == 0 ? "" : ", " + soundDisconnections + " disconnections at a sound server");
    }

    private static String marginText(HolderChange closest) {
        return String.format(
                Locale.ROOT,
                ", smallest margin %,d ms (%s%s)",
                closest.margin().toMillis(),
                closest.holder(),
                closest.overlap().isZero() || closest.isViolation() ? "" : ", which was paused");
    }
}
