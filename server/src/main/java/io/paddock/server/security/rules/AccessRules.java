package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.IpRange;
import io.paddock.path.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/** The contents of a file with access rules, indexed by identity. Immutable; compared by identity. */
public final class AccessRules {
    private static final Identity ANYONE = new Identity(AclScheme.WORLD, AclScheme.ANYONE);

    /** As in an ACL of ZooKeeper 3.9.5, this user gets what any user of SASL gets. */
    private static final Identity SASL_SUPER = new Identity(AclScheme.SASL, AclScheme.SUPER);

    /** A report names no deeper subtree. */
    private static final int SUBTREE_CHARS_MAX = 200;

    private final List<Rule> rules;
    private final boolean isTrial;
    private final long checksum;
    private final GrantedPaths ofAll;

    /** An address range has the key of {@link IpRange#prefixOf}. */
    private final Map<Identity, GrantedPaths> byIdentity = new HashMap<>();

    private final Set<String> digestUsers = new HashSet<>();
    private final TreeSet<Integer> prefixLengths = new TreeSet<>();

    AccessRules(List<Rule> rules, boolean isTrial) {
        this.rules = List.copyOf(rules);
        this.isTrial = isTrial;
        this.ofAll = new GrantedPaths(rules);
        Map<Identity, List<Rule>> grouped = new HashMap<>();
        for (Rule rule : rules) {
            Identity key = keyOf(rule.identity());
            grouped.computeIfAbsent(key, first -> new ArrayList<>()).add(rule);
            if (key.scheme().equals(AclScheme.SASL)) {
                grouped.computeIfAbsent(SASL_SUPER, first -> new ArrayList<>()).add(rule);
            } else if (key.scheme().equals(AclScheme.IP)) {
                prefixLengths.add(key.id().length());
            } else if (key.scheme().equals(AclScheme.DIGEST)) {
                digestUsers.add(DigestIds.userOf(key.id()));
            }
        }
        grouped.forEach((identity, own) -> byIdentity.put(identity, new GrantedPaths(own)));
        this.checksum = checksumOf(rules, isTrial);
    }

    private static Identity keyOf(Identity identity) {
        return switch (identity.scheme()) {
            // A link-local IPv6 address ends with the name of an interface.
            case AclScheme.IP ->
                new Identity(AclScheme.IP, IpRange.prefixOf(identity.id().split("%", 2)[0]));
            case AclScheme.ANY_SASL -> new Identity(AclScheme.SASL, identity.id());
            default -> identity;
        };
    }

    private static long checksumOf(List<Rule> rules, boolean isTrial) {
        CRC32C sum = new CRC32C();
        sum.update(isTrial ? 1 : 0);
        rules.stream()
                .map(rule -> keyOf(rule.identity()) + "\n" + rule.path() + "\n" + rule.permissions() + "\n")
                .sorted()
                .distinct()
                .forEach(text -> sum.update(text.getBytes(StandardCharsets.UTF_8)));
        return sum.getValue();
    }

    /** Returns the rules in the order of the file. */
    public List<Rule> all() {
        return rules;
    }

    /** Returns whether requests without a grant are only reported. */
    public boolean isTrial() {
        return isTrial;
    }

    /** Returns a number that depends on the rules and the mode, but not on their order, comments or encoding. */
    public long checksum() {
        return checksum;
    }

    boolean isSameAs(AccessRules other) {
        return isTrial == other.isTrial && rules.equals(other.rules);
    }

    /** Returns the rules that apply to a client, in the order of the file. */
    public List<Rule> applyingTo(List<Identity> identities) {
        List<Identity> keys = keysOf(identities);
        boolean hasAllOfSasl = keys.contains(SASL_SUPER);
        return rules.stream()
                .filter(rule -> keys.contains(keyOf(rule.identity()))
                        || (hasAllOfSasl && rule.identity().scheme().equals(AclScheme.SASL)))
                .toList();
    }

    /** Returns whether rules name this user of the scheme digest, but only with other passwords. */
    boolean isWrongPassword(Identity identity) {
        return identity.scheme().equals(AclScheme.DIGEST)
                && digestUsers.contains(DigestIds.userOf(identity.id()))
                && !byIdentity.containsKey(identity);
    }

    /** Returns the subtrees of each identity that has any. */
    List<GrantedPaths> pathsOf(List<Identity> identities) {
        List<GrantedPaths> found = new ArrayList<>();
        for (Identity key : keysOf(identities)) {
            GrantedPaths paths = byIdentity.get(key);
            if (paths != null) {
                found.add(paths);
            }
        }
        return found;
    }

    private List<Identity> keysOf(List<Identity> identities) {
        List<Identity> keys = new ArrayList<>(List.of(ANYONE));
        for (Identity identity : identities) {
            Identity key = keyOf(identity);
            if (key.scheme().equals(AclScheme.IP)) {
                for (int length : prefixLengths.headSet(key.id().length(), true)) {
                    keys.add(new Identity(AclScheme.IP, key.id().substring(0, length)));
                }
            } else {
                keys.add(key);
            }
        }
        return keys;
    }

    /**
     * Returns the subtree whose denials share a row with those of a path: its highest ancestor without a rule further down, or the
     * path itself.
     */
    String subtreeOf(String path) {
        String subtree = ZnodePath.ROOT;
        int end = 0;
        while (end < path.length() && (end == 0 || ofAll.isAboveOne(subtree))) {
            int slash = path.indexOf('/', end + 1);
            end = slash < 0 ? path.length() : slash;
            if (end > SUBTREE_CHARS_MAX || !ZnodePath.isLegal(path.substring(0, end))) {
                break;
            }
            subtree = path.substring(0, end);
        }
        return subtree;
    }
}
