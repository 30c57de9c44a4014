package io.paddock.shell;

import io.paddock.shell.command.dispatch.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The examples of a page that no check has taken yet: each line of a block of {@code sh}, each other block as a whole, and
 * each command in the text that names a znode or calls the shell.
 */
final class PageExamples {
    private static final Pattern CODE = Pattern.compile("(?m)^ *```(\\w*)\n((?s:.*?))^ *```$|^ {4}(\\S.*)|`([^`\n]+)`");
    private static final Pattern WITH_PATH = Pattern.compile(" ['\"]?\\.{0,2}/");

    private final List<String> unchecked = new ArrayList<>();

    PageExamples(String page) {
        CODE.matcher(page).results().forEach(code -> {
            if ("sh".equals(code.group(1))) {
                code.group(2).lines().filter(line -> !line.isBlank()).forEach(unchecked::add);
            } else if (code.group(2) != null) {
                unchecked.add(code.group(2));
            } else if (code.group(3) != null) {
                unchecked.add(code.group(3));
            } else if (isCommand(code.group(4))) {
                unchecked.add(code.group(4));
            }
        });
    }

    private static boolean isCommand(String text) {
        return text.contains("bin/shell.sh ")
                || (CommandTable.names().contains(text.split(" ", 2)[0])
                        && WITH_PATH.matcher(text).find());
    }

    /** Removes and returns the first example that contains this text. */
    String take(String part) {
        String example = unchecked.stream()
                .filter(each -> each.contains(part))
                .findFirst()
                .orElseThrow(() -> new AssertionError("expected an example with '" + part + "' among " + unchecked));
        unchecked.remove(example);
        return example;
    }

    List<String> unchecked() {
        return List.copyOf(unchecked);
    }
}
