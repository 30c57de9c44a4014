package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;

/** A version after the other arguments, as in older shells: {@code delete /x 3}. */
final class DeprecatedVersionWord {
    private DeprecatedVersionWord() {}

    /**
     * Returns the expected version from {@code -v} or from the word at this index, or -1 for any. zkCli 3.9.5 warns
     * about the word and then ignores it. Here it counts, because the user expects that.
     */
    static int version(Invocation call, int index, String oldForm, String newForm) {
        if (call.count() <= index || call.has("-v")) {
            return checkSecond(call, index, call.version("-v"));
        }
        call.output().remark("'" + oldForm + "' has been deprecated. Please use '" + newForm + "' instead.");
        return call.intArgument(index, "version");
    }

    /**
     * Returns the version that counts. With {@code -v}, a further word is probably the rest of a path or a value that lacks
     * its quotes.
     */
    static int checkSecond(Invocation call, int index, int counting) {
        if (call.count() > index && call.has("-v") && call.intArgument(index, "version") != call.version("-v")) {
            throw call.usage("The version is given twice, with different values; leave one out");
        }
        return counting;
    }
}
