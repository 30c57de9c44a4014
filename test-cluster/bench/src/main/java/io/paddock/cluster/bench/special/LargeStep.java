package io.paddock.cluster.bench.special;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The steps of {@link Special#LARGE}, in the order in which they run. */
public enum LargeStep {
    /** Creates the tree. */
    LOAD,
    /** Reads random znodes. */
    READS,
    /** Kills a follower and starts it again. */
    RESTART,
    /** Starts a follower without its data. */
    REPLACE,
    /** Reads an overwritten value with {@code --at}. */
    AT,
    /** Saves a backup. */
    BACKUP,
    /** Waits for one pass of the background check, which a restart triggers. */
    CHECK,
    /** Restores the backup. */
    RESTORE;

    /** Returns the steps with these names and those that they need; empty if a name is unknown. */
    public static Optional<List<LargeStep>> select(List<String> names) {
        if (!names().containsAll(names)) {
            return Optional.empty();
        }
        return Optional.of(
                Arrays.stream(values()).filter(step -> step.isNeededFor(names)).toList());
    }

    private boolean isNeededFor(List<String> names) {
        return this == LOAD || names.contains(title()) || (this == BACKUP && names.contains(RESTORE.title()));
    }

    /** Returns the names of all steps. */
    public static List<String> names() {
        return Arrays.stream(values()).map(LargeStep::title).toList();
    }

    String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a server is down while the step is measured. */
    public boolean stopsAFollower() {
        return this == RESTART || this == REPLACE;
    }
}
