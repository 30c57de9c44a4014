package io.paddock.server.storage.backup;

/**
 * How far a server is with the trial of an upload.
 *
 * @param reason why the upload was refused; for one that has passed, what format 3 cannot restore; may be empty
 */
public record DryRunVerdict(Stage stage, String reason) {

    /** The progress of the dry run. */
    public enum Stage {
        /** The server has not applied the whole upload yet. */
        BEHIND,
        RUNNING,
        PASSED,
        REFUSED
    }
}
