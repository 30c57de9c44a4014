package io.paddock.cluster.faults.check;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds in a follower's messages that its leader has another entry in the place of one that it has committed. */
public final class ConflictChecker {
    // Ratis 3.3.1 logs these lines in turn, because such a follower neither accepts nor replaces the entry.
    private static final Pattern REJECTIONS =
            Pattern.compile("already exists \\(snapshotIndex: (-?\\d+), commitIndex: (\\d+)\\)\n.*INCONSISTENCY.*\n"
                    + ".*previous log entry \\(t:\\d+, i:(\\d+)\\) not found");

    private ConflictChecker() {}

    /** Describes the first conflict, if there is one. An entry that a snapshot covers may just have been purged. */
    public static List<String> check(int server, String messages) {
        Matcher found = REJECTIONS.matcher(messages);
        while (found.find()) {
            long index = Long.parseLong(found.group(3));
            if (index > Long.parseLong(found.group(1)) && index <= Long.parseLong(found.group(2))) {
                return List.of("server " + server + " has committed entry " + index + ", but its leader has another");
            }
        }
        return List.of();
    }
}
