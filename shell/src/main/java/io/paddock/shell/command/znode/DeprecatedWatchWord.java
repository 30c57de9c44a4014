package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;

/** A word after the path that requests a watch, as in older shells: {@code get /x true}. */
final class DeprecatedWatchWord {
    private DeprecatedWatchWord() {}

    /** Returns whether there is a second argument, and prints the current syntax. */
    static boolean isGiven(Invocation call, String options) {
        if (call.count() < 2) {
            return false;
        }
        String name = call.name();
        call.output()
                .remark("'" + name + " path [watch]' has been deprecated. Please use '" + name + " " + options
                        + " path' instead.");
        return true;
    }
}
