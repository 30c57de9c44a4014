package io.paddock.server.security.rules;

import io.paddock.path.ZnodePath;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The subtrees of some rules. The cost of a look-up does not depend on their number. Immutable. */
final class GrantedPaths {
    private final Map<String, Integer> permissions = new HashMap<>();
    private final List<Rule> rules;

    /** The lengths of the paths that end with {@link Rule#ANY_END}, without that sign. */
    private final int[] beginnings;

    private final String[] sorted;
    private final int onRoot;
    private final int longest;

    /** The permissions of the rules for one path. */
    record Subtree(String root, int permissions) {
        static final Subtree NONE = new Subtree(ZnodePath.ROOT, 0);

        boolean grants(int anyOf, String path) {
            return (permissions & anyOf) != 0 && ZnodePath.isWithin(path, root);
        }
    }

    GrantedPaths(List<Rule> rules) {
        rules.forEach(rule -> permissions.merge(rule.path(), rule.permissions(), (one, other) -> one | other));
        this.rules = List.copyOf(rules);
        beginnings = permissions.keySet().stream()
                .filter(path -> path.endsWith(Rule.ANY_END))
                .mapToInt(path -> path.length() - 1)
                .distinct()
                .toArray();
        sorted = permissions.keySet().stream().sorted().toArray(String[]::new);
        onRoot = permissions.getOrDefault(ZnodePath.ROOT, 0);
        longest = Arrays.stream(sorted).mapToInt(String::length).max().orElse(0);
    }

    List<Rule> rules() {
        return rules;
    }

    boolean grantsTheSameAs(GrantedPaths other) {
        return permissions.equals(other.permissions);
    }

    /** Returns the permissions of the rules for beginnings of a path that are at least so long. */
    private int onBeginnings(String path, int lengthMin) {
        int granted = 0;
        for (int length : beginnings) {
            if (length >= lengthMin && length <= path.length()) {
                granted |= permissions.getOrDefault(path.substring(0, length) + Rule.ANY_END, 0);
            }
        }
        return granted;
    }

    /** Returns the permissions of the rules for a path and its ancestors. The path may be invalid. */
    int on(String path) {
        int granted = onRoot | onBeginnings(path, 0);
        for (int end = path.indexOf('/', 1); end > 0 && end <= longest; end = path.indexOf('/', end + 1)) {
            granted |= permissions.getOrDefault(path.substring(0, end), 0);
        }
        return path.length() > longest ? granted : granted | permissions.getOrDefault(path, 0);
    }

    /** Returns the widest subtree that grants one of the permissions on a path, or {@link Subtree#NONE}. Ignores rules for siblings. */
    Subtree granting(int anyOf, String path) {
        if ((onRoot & anyOf) != 0) {
            return new Subtree(ZnodePath.ROOT, onRoot);
        }
        int end = 0;
        while (end < path.length()) {
            int slash = path.indexOf('/', end + 1);
            end = slash < 0 ? path.length() : slash;
            if (end > longest) {
                break;
            }
            String root = path.substring(0, end);
            int granted = permissions.getOrDefault(root, 0);
            if ((granted & anyOf) != 0) {
                return new Subtree(root, granted);
            }
        }
        return Subtree.NONE;
    }

    /** Returns whether a path is that of a rule, or an ancestor of one. */
    boolean leadsToOne(String path) {
        return (path.length() <= longest && (permissions.containsKey(path) || isAboveOne(path)))
                || onBeginnings(path, path.lastIndexOf('/') + 1) != 0;
    }

    /** Returns whether a rule is for a descendant of the path. */
    boolean isAboveOne(String path) {
        String prefix = path.equals(ZnodePath.ROOT) ? path : path + "/";
        int found = Arrays.binarySearch(sorted, prefix);
        int next = found >= 0 ? found + 1 : -found - 1;
        return next < sorted.length && sorted[next].startsWith(prefix);
    }
}
