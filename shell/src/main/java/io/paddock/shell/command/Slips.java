package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;
import java.util.List;

/** Questions for a command line that is valid, but destroys something in a way that suggests a mistake. */
public final class Slips {
    private Slips() {}

    /** Fails unless a person at the terminal agrees. A script continues, because it may depend on the line. */
    public static void askIfAttended(Invocation call, String question) {
        if (call.host().isAttended() && !call.host().isConfirmed(question)) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
    }

    /** Fails unless a person at the terminal agrees. A script, or a line with {@code --yes}, continues with a warning. */
    public static void askOrWarn(Invocation call, String doubt, String question) {
        if (call.host().isAttended() && !call.has("--yes") && !call.has("--dry-run")) {
            askIfAttended(call, doubt + ". " + question);
        } else {
            call.output().remark("Warning: " + doubt);
        }
    }

    /** Asks or warns if the words of a writing command give an option several values. */
    public static void checkRepeats(Invocation call, List<String> repeatedOptions) {
        for (String option : repeatedOptions) {
            askOrWarn(call, option + " is given twice, and only its last value counts", "Continue?");
        }
    }

    /** Fails unless a person at the terminal agrees. A script fails with the reason and the remedy. */
    public static void askOrFail(Invocation call, String reason, String question, String remedy) {
        if (!call.host().isAttended()) {
            throw ShellFailure.usage(reason + "; " + remedy);
        }
        askIfAttended(call, reason + ". " + question);
    }
}
