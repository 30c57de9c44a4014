package io.paddock.server.storage.backup;

import java.util.Arrays;
import java.util.Optional;

/**
 * How far a server is with the trial of an upload.
 *
 * @param reason why the upload was refused; for one that has passed, what format 3 cannot restore; may be empty
 */
public record TrialVerdict(Stage stage, String reason) {

    /** Servers exchange these names. */
    public enum Stage {
        /** The server has not applied the whole upload yet. */
        BEHIND,
        RUNNING,
        PASSED,
        REFUSED
    }

    /** Returns the verdict of another server, or nothing if this release does not know its stage. */
    public static Optional<TrialVerdict> of(String stage, String reason) {
        return Arrays.stream(Stage.values())
                .filter(known -> known.name().equals(stage))
                .map(known -> new TrialVerdict(known, reason))
                .findFirst();
    }
}
