package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;

/**
 * Guards against a command line that is valid, but destroys something in a way that suggests a mistake. A script reads
 * no warnings, so it gets an error that names the way to mean the line. A person at a terminal gets a question.
 */
public final class Slips {
    /** The option that lets a command change a subtree whose root is {@code /}. */
    public static final String WHOLE_TREE = "--whole-tree";

    private Slips() {}

    /** Fails unless a person at the terminal agrees. Only for a line that is an ordinary one in a script. */
    public static void askIfAttended(Invocation call, String question) {
        if (call.host().isAttended() && !call.host().isConfirmed(question)) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
    }

    /** Fails unless a person at the terminal agrees. A script, or a line with {@code --yes}, fails with the remedy. */
    public static void askOrFail(Invocation call, String reason, String question, String remedy) {
        if (!call.host().isAttended() || call.has("--yes")) {
            throw ShellFailure.usage(reason + "; " + remedy);
        }
        askIfAttended(call, reason + ". " + question);
    }

    /** Adds the option that {@link #checkRoot} reads. */
    public static Syntax wholeTree(Syntax syntax) {
        return syntax.flag("allow / as the root of the subtree", WHOLE_TREE);
    }

    /** Guards a command that changes a subtree against {@code /}, which is what an empty variable leaves of a path. */
    public static void checkRoot(Invocation call, String path) {
        checkRoot(call, path, call.session().servers());
    }

    /** Does the same for a path that may be on other servers. */
    public static void checkRoot(Invocation call, Place place) {
        checkRoot(call, place.path(), place.servers());
    }

    private static void checkRoot(Invocation call, String path, String servers) {
        if (path.equals("/") && !call.has(WHOLE_TREE) && !call.has("--dry-run")) {
            askOrFail(
                    call,
                    "The path / means every znode on " + servers,
                    "Continue?",
                    "nothing was changed. Name a subtree, or add " + WHOLE_TREE);
        }
    }
}
