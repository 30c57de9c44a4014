package io.paddock.path;

/**
 * Everything about the syntax of paths. Paths are plain strings. A legal path starts with a slash, and does not end
 * with one unless it is the root. It has no empty, {@code .} or {@code ..} component, and none of the characters that
 * ZooKeeper 3.9.5 refuses.
 */
public final class ZnodePath {

    /** The root of the tree. */
    public static final String ROOT = "/";

    /** The parent of the system's own znodes. */
    public static final String ZOOKEEPER = "/zookeeper";

    /** The root of the quotas. The limits of {@code /a} are stored below {@code /zookeeper/quota/a}. */
    public static final String QUOTA = "/zookeeper/quota";

    /** The configuration of the ensemble. */
    public static final String CONFIG = "/zookeeper/config";

    /** The parent of the parts of a snapshot that an operator uploads to restore it. */
    public static final String UPLOAD = "/zookeeper/restore";

    /** The znode with the limits that operators have set for clients. */
    public static final String CLIENT_LIMITS = "/zookeeper/paddock/client-limits";

    /** The parent of the znodes with the access rules and the tenants. No client reads or writes them. */
    public static final String RULES = "/zookeeper/paddock/rules";

    /** The minimum number of digits in the name of a sequential znode. */
    private static final int SUFFIX_DIGITS = 10;

    private ZnodePath() {}

    /** Returns whether ZooKeeper 3.9.5 accepts {@code path} as the path of a znode. */
    public static boolean isLegal(String path) {
        int length = path.length();
        if (length == 0 || path.charAt(0) != '/') {
            return false;
        }
        if (length == 1) {
            return true;
        }
        int componentStart = 1;
        for (int at = 1; at < length; at++) {
            char c = path.charAt(at);
            if (c == '/') {
                if (!isLegalComponent(path, componentStart, at)) {
                    return false;
                }
                componentStart = at + 1;
            } else if (isRefused(c)) {
                return false;
            }
        }
        return isLegalComponent(path, componentStart, length);
    }

    private static boolean isLegalComponent(String path, int from, int to) {
        int length = to - from;
        if (length == 0 || length > 2 || path.charAt(from) != '.') {
            return length != 0;
        }
        return length == 2 && path.charAt(from + 1) != '.';
    }

    private static boolean isRefused(char c) {
        if (c > '\u001f' && c < '\u007f') {
            return false;
        }
        return c <= '\u009f' || (c >= '\ud800' && c <= '\uf8ff') || c >= '\ufff0';
    }

    /** Returns whether no client may delete {@code path}. */
    public static boolean isSpecial(String path) {
        return path.equals(ROOT) || path.equals(ZOOKEEPER) || path.equals(QUOTA) || path.equals(CONFIG);
    }

    /** Returns whether {@code path} is {@code ancestor} or one of its descendants. Both must be legal. */
    public static boolean isWithin(String path, String ancestor) {
        if (!path.startsWith(ancestor)) {
            return false;
        }
        return path.length() == ancestor.length() || ancestor.length() == 1 || path.charAt(ancestor.length()) == '/';
    }

    /** Returns whether a legal path is the root. */
    public static boolean isRoot(String path) {
        return path.length() == 1;
    }

    /** Returns whether {@code path} is a child of {@code parent}. Both must be legal. */
    public static boolean isChild(String path, String parent) {
        int slash = path.lastIndexOf('/');
        return slash == (isRoot(parent) ? 0 : parent.length()) && !isRoot(path) && path.startsWith(parent);
    }

    /** Returns the parent of a legal path, which must not be the root. */
    public static String parentOf(String path) {
        int slash = path.lastIndexOf('/');
        return slash == 0 ? ROOT : path.substring(0, slash);
    }

    /** Returns the last component of a legal path, which is empty for the root. */
    public static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the path of the child {@code name} of {@code parent}. */
    public static String child(String parent, String name) {
        return parent.length() == 1 ? ROOT.concat(name) : parent + '/' + name;
    }

    /**
     * Appends the number of a sequential znode to {@code prefix}: ten digits, or a minus and nine digits. Larger
     * numbers take more digits.
     */
    public static String withSuffix(String prefix, int number) {
        StringBuilder path = new StringBuilder(prefix.length() + SUFFIX_DIGITS + 1).append(prefix);
        long magnitude = number;
        int digits = SUFFIX_DIGITS;
        if (number < 0) {
            path.append('-');
            magnitude = -magnitude;
            digits--;
        }
        String written = Long.toString(magnitude);
        for (int zeros = digits - written.length(); zeros > 0; zeros--) {
            path.append('0');
        }
        return path.append(written).toString();
    }
}
