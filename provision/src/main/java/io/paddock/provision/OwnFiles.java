package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes saved plans and rollback files by their contents, because users choose their names. A rollback file has
 * earlier secrets, which a znode would publish.
 */
final class OwnFiles {
    private static final int HEAD_BYTES = 128;

    /** A byte-order mark counts as a blank. */
    private static final String OPENING = "[\\s\\ufeff\\xef\\xbb\\xbf\\xfe\\xff]*+\\{\\s*+";

    private static final Pattern PLAN = Pattern.compile(OPENING + "\"paddockPlan\"\\s*:");

    /** Other programs' files may begin like this too, so the fields decide. */
    private static final Pattern ROLLBACK = Pattern.compile(OPENING + "\"format\"\\s*:\\s*\\d+\\s*}\\s*\\{");

    private static final Pattern ROOT = Pattern.compile("\"root\"\\s*:\\s*\"/");
    private static final Pattern CHANGES = Pattern.compile("\"changes\"\\s*:\\s*\\[");

    private OwnFiles() {}

    /** Returns whether a text is such a file, of any release of the shell or the console. */
    static boolean isOne(String text) {
        return PLAN.matcher(text).lookingAt()
                || (ROLLBACK.matcher(text).lookingAt()
                        && ROOT.matcher(text).find()
                        && CHANGES.matcher(text).find());
    }

    /** Like {@link #isOne(String)}, for bytes in UTF-8 or UTF-16. */
    static boolean isOne(Content content) {
        if (content.size() == 0) {
            return false;
        }
        byte[] bytes = content.bytesOrNull();
        String head = letters(bytes, Math.min(bytes.length, HEAD_BYTES));
        return head.indexOf('{') >= 0
                && isOne(ROLLBACK.matcher(head).lookingAt() ? letters(bytes, bytes.length) : head);
    }

    private static String letters(byte[] bytes, int length) {
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1).replace("\0", "");
    }

    /** Returns a warning for each znode that holds such a file. */
    static List<String> warnings(Collection<FetchedZnode> znodes) {
        return znodes.stream()
                .filter(znode -> isOne(znode.content()))
                .map(znode -> znode.path() + " holds a rollback file or a saved plan, which may reveal earlier data;"
                        + " delete this znode, and change the secrets in it")
                .toList();
    }
}
