package io.paddock.server.storage.backup;

/**
 * How far a server is with the trial of an upload.
 *
 * @param reason why the upload was refused, and otherwise empty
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
