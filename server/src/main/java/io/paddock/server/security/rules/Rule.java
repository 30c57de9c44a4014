package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Grants permissions on a znode and its descendants.
 *
 * @param line its number in the file, or {@link #OF_TENANT}
 * @param identity as in an ACL, so an {@code ip} may be a range
 * @param path may end with {@code *}, for all siblings whose names begin with the text before it
 * @param permissions the bits of {@link io.paddock.acl.Permission}
 * @param sinceZxid the last transaction before the rule came into force, or 0. The rule does not show earlier changes
 */
public record Rule(int line, Identity identity, String path, int permissions, long sinceZxid) {

    /** The line of a rule that no file has. */
    public static final int OF_TENANT = 0;

    static final String ANY_END = "*";

    /** Creates a rule that has always been in force. */
    public Rule(int line, Identity identity, String path, int permissions) {
        this(line, identity, path, permissions, 0);
    }

    /** Returns why a text cannot be the path of a rule. */
    public static Optional<String> faultOf(String path) {
        if (!ZnodePath.isLegal(path)) {
            return Optional.of("expected the path of a znode, which begins with a slash and does not end with one");
        }
        return path.endsWith("/" + ANY_END)
                ? Optional.of("expected a path without /*, because a rule covers all descendants")
                : Optional.empty();
    }

    /** Returns the identity without the hash of a password. */
    public String name() {
        return nameOf(identity);
    }

    /** Returns {@code scheme:id} without the hash of a password. */
    public static String nameOf(Identity identity) {
        boolean isDigest = identity.scheme().equals(AclScheme.DIGEST);
        return identity.scheme() + ":" + (isDigest ? DigestIds.userOf(identity.id()) : identity.id());
    }

    /** Returns whether the rule applies to a znode. */
    public boolean covers(String znode) {
        return path.endsWith(ANY_END)
                ? znode.startsWith(path.substring(0, path.length() - 1))
                : ZnodePath.isWithin(znode, path);
    }

    /** Returns these rules with their dates. One that has let its user read its path before keeps that date. */
    public static List<Rule> dated(List<Rule> rules, List<Rule> earlier, long nowZxid) {
        Map<String, Long> dates = new HashMap<>();
        for (Rule rule : earlier) {
            if ((rule.permissions & Permission.READ) != 0) {
                dates.merge(rule.name() + "\n" + rule.path, rule.sinceZxid, Math::min);
            }
        }
        return rules.stream()
                .map(rule -> new Rule(
                        rule.line,
                        rule.identity,
                        rule.path,
                        rule.permissions,
                        dates.getOrDefault(rule.name() + "\n" + rule.path, nowZxid)))
                .toList();
    }

    @Override
    public String toString() {
        return "line " + line + " for " + name();
    }
}
