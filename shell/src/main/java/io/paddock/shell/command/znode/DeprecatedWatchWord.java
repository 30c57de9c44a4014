package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import java.util.regex.Pattern;

/** A word after the path that requests a watch, as in older shells: {@code get /x true}. */
final class DeprecatedWatchWord {
    /** zkCli takes any word, so it would drop a second path, or the address after a misplaced {@code -s}. */
    private static final Pattern WORD = Pattern.compile("(?i)true|false|watch|yes|no|on|off|\\d|w");

    private DeprecatedWatchWord() {}

    /** Returns whether there is a second argument, and prints the current syntax. */
    static boolean isGiven(Invocation call, String options) {
        if (call.count() < 2) {
            return false;
        }
        String name = call.name();
        if (!WORD.matcher(call.argument(1)).matches()) {
            throw call.usage(name + " takes one path, but '" + call.argument(1) + "' follows it; -w leaves a watch");
        }
        if (call.has("--at") || call.has("--before")) {
            throw call.usage("A watch cannot be combined with --at or --before");
        }
        call.output()
                .remark("'" + name + " path [watch]' has been deprecated. Please use '" + name + " " + options
                        + " path' instead.");
        return true;
    }
}
