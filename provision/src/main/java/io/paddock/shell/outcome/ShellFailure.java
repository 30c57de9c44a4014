package io.paddock.shell.outcome;

import java.io.Serial;
import java.util.Optional;

/**
 * A failed command, with a reason that the user can act on.
 *
 * <p>Has no stack trace, because only the message is shown.
 */
public final class ShellFailure extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final String OVERTAKEN = "OVERTAKEN";
    private static final String STOPPED = "Stopped";

    private final transient ExitStatus status;
    private final String kind;
    private final String originalKind;
    private final String hint;

    /** Creates a failure with a sentence for the user. */
    public ShellFailure(ExitStatus status, String message) {
        this(status, status.name(), message);
    }

    ShellFailure(ExitStatus status, String kind, String message) {
        this(status, kind, kind, message, "");
    }

    private ShellFailure(ExitStatus status, String kind, String originalKind, String message, String hint) {
        super(message, null, false, false);
        this.originalKind = originalKind;
        this.status = status;
        this.kind = kind;
        this.hint = hint;
    }

    /** Returns a failure for an invalid command line. */
    public static ShellFailure usage(String message) {
        return new ShellFailure(ExitStatus.USAGE, message);
    }

    /** Returns a failure because another client was faster. The command may be repeated with the new state. */
    public static ShellFailure overtaken(String message) {
        return new ShellFailure(ExitStatus.REFUSED, OVERTAKEN, message);
    }

    /** Returns whether another client was faster. */
    public boolean isOvertaken() {
        return kind.equals(OVERTAKEN);
    }

    /** Returns a failure because a server or a rule of the shell refused the command. */
    public static ShellFailure refused(String message) {
        return new ShellFailure(ExitStatus.REFUSED, message);
    }

    /** Returns the failure of a command that Ctrl-C or a signal has ended. */
    public static ShellFailure stopped() {
        return new ShellFailure(ExitStatus.INTERRUPTED, STOPPED);
    }

    /** Returns whether the command was ended, and has added nothing on its effects. */
    public boolean isPlainStop() {
        return status.equals(ExitStatus.INTERRUPTED) && getMessage().equals(STOPPED);
    }

    /** Returns a failure without a message, for example after differences were printed. */
    public static ShellFailure silent(ExitStatus status) {
        return new ShellFailure(status, "");
    }

    /** Returns the same failure with another status. */
    public ShellFailure withStatus(ExitStatus other) {
        return new ShellFailure(other, kind, originalKind, getMessage(), hint);
    }

    /** Returns the same failure with another message. */
    public ShellFailure withMessage(String message) {
        return new ShellFailure(status, kind, originalKind, message, hint);
    }

    ShellFailure withKind(String other) {
        return new ShellFailure(status, other, originalKind, getMessage(), hint);
    }

    /** Returns the same failure with a remedy for a person at a terminal. */
    public ShellFailure withHint(String remedy) {
        return new ShellFailure(status, kind, originalKind, getMessage(), remedy);
    }

    /** Returns the remedy, if one is known. */
    public Optional<String> hint() {
        return hint.isEmpty() ? Optional.empty() : Optional.of(hint);
    }

    /** Returns the failure of a larger task that this failure has ended. */
    public ShellFailure causing(String message) {
        return new ShellFailure(status, status.name(), originalKind, message, hint);
    }

    /** Returns the {@link #kind} of the first failure in a chain of {@link #causing}. */
    public String originalKind() {
        return originalKind;
    }

    /** Returns a failure because there is no usable connection. */
    public static ShellFailure noConnection(String message) {
        return new ShellFailure(ExitStatus.NO_CONNECTION, message);
    }

    /** Returns the status. */
    public ExitStatus status() {
        return status;
    }

    /**
     * Returns a stable word for programs: the name of ZooKeeper's error code, or of the status if the error is not from
     * a server.
     */
    public String kind() {
        return kind;
    }
}
