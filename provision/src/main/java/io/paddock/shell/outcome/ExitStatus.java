package io.paddock.shell.outcome;

/**
 * The exit status of the shell for each kind of failure that scripts may want to distinguish.
 *
 * @param name the status as a word
 * @param code the exit status of the process
 */
public record ExitStatus(String name, int code) {
    /** Success. */
    public static final ExitStatus DONE = new ExitStatus("DONE", 0);

    /**
     * The server refused the command: for example, a znode is missing or exists already, a version is wrong, or a quota
     * is exceeded.
     */
    public static final ExitStatus REFUSED = new ExitStatus("REFUSED", 1);

    /** The command line is invalid, and nothing was sent. */
    public static final ExitStatus USAGE = new ExitStatus("USAGE", 2);

    /** There are differences. Only for {@code plan} and {@code diff}, whose errors have status 1. */
    public static final ExitStatus DIFFERENT = new ExitStatus("DIFFERENT", 2);

    /** No server could be reached, or the connection was lost before the reply. */
    public static final ExitStatus NO_CONNECTION = new ExitStatus("NO_CONNECTION", 3);

    /** The client has no permission. */
    public static final ExitStatus NOT_AUTHORISED = new ExitStatus("NOT_AUTHORISED", 4);

    /** Interrupted by Ctrl-C. */
    public static final ExitStatus INTERRUPTED = new ExitStatus("INTERRUPTED", 130);

    /** The status of a program that ran under a lock, which is not 0. */
    public static ExitStatus ofChild(int code) {
        return new ExitStatus("CHILD_ENDED_WITH_" + code, code);
    }

    /** Returns the word. */
    @Override
    public String toString() {
        return name;
    }
}
