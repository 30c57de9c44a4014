package io.paddock.provision.tree;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Operations on absolute paths that need no server. */
public final class ZnodePaths {
    /** A znode before its children, siblings by name, and each subtree in one piece. */
    public static final Comparator<String> ORDER = ZnodePaths::compare;

    private ZnodePaths() {}

    /** The path of a child. */
    public static String child(String parent, String name) {
        return parent.equals("/") ? "/" + name : parent + "/" + name;
    }

    /** The path of the znode above; the root's is the root. */
    public static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }

    /** The last name of a path; empty for the root. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Whether a path is this root or lies under it. */
    public static boolean isWithin(String root, String path) {
        return root.equals("/")
                || (path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/'));
    }

    /** The innermost of these roots that a path lies in, itself among them. Looks at each znode above once. */
    public static Optional<String> innermost(Set<String> roots, String path) {
        String above = path;
        while (!roots.contains(above) && !above.equals("/")) {
            above = parent(above);
        }
        return roots.contains(above) ? Optional.of(above) : Optional.empty();
    }

    /** These paths and all above them. */
    public static Set<String> withThoseAbove(Collection<String> paths) {
        Set<String> all = new HashSet<>();
        for (String path : paths) {
            String above = path;
            while (all.add(above)) {
                above = parent(above);
            }
        }
        return all;
    }

    /** Returns a path relative to a root, without a leading slash; empty for the root itself. */
    public static String relative(String root, String path) {
        if (path.equals(root)) {
            return "";
        }
        return root.equals("/") ? path.substring(1) : path.substring(root.length() + 1);
    }

    /** The reverse of {@link #relative}. */
    public static String under(String root, String relative) {
        return relative.isEmpty() ? root : child(root, relative);
    }

    /** How many names a path has. */
    public static int depth(String path) {
        int slashes = 0;
        for (int at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) {
            slashes++;
        }
        return path.equals("/") ? 0 : slashes;
    }

    /** Names compare as texts, so where two paths part a slash comes before every other character. */
    private static int compare(String left, String right) {
        int length = Math.min(left.length(), right.length());
        int at = 0;
        while (at < length && left.charAt(at) == right.charAt(at)) {
            at++;
        }
        if (at == length) {
            return Integer.compare(left.length(), right.length());
        }
        boolean isNameOver = left.charAt(at) == '/' || right.charAt(at) == '/';
        int order = Character.compare(left.charAt(at), right.charAt(at));
        return isNameOver ? (left.charAt(at) == '/' ? -1 : 1) : order;
    }
}
