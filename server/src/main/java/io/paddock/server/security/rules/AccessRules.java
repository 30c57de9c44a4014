package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.IpRange;
import io.paddock.path.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules of the file and of the tenants, indexed by identity. Immutable; compared by identity. */
public final class AccessRules {
    /** An additional identity of an HTTP caller whose address is that of a proxy, and so proves nothing. */
    public static final Identity PROXIED = new Identity("proxy", "");

    private static final Identity ANYONE = new Identity(AclScheme.WORLD, AclScheme.ANYONE);

    /** As in an ACL of ZooKeeper 3.9.5, this user gets what any user of SASL gets. */
    private static final Identity SASL_SUPER = new Identity(AclScheme.SASL, AclScheme.SUPER);

    /** A report names no deeper subtree. */
    private static final int SUBTREE_CHARS_MAX = 200;

    private static final Pattern SUBJECT_PART = Pattern.compile("(?:\\\\.|[^,\\\\])++");

    private final RuleBook book;
    private final List<Rule> rules = new ArrayList<>();
    private final GrantedPaths ofAll;

    /** An address range has the key of {@link IpRange#prefixOf}, and a tenant that of its login. */
    private final Map<Identity, GrantedPaths> byIdentity = new HashMap<>();

    private final Map<Identity, Tenant> tenants = new HashMap<>();
    private final Set<String> digestUsers = new HashSet<>();
    private final TreeSet<Integer> prefixLengths = new TreeSet<>();

    AccessRules(RuleBook book) {
        this.book = book;
        for (Tenant tenant : book.tenants().values()) {
            // Another tenant may have got the login of a removed one.
            spellingsOf(tenant.login())
                    .forEach(login -> tenants.merge(login, tenant, (one, other) -> one.isRemoved() ? other : one));
        }
        book.file().ifPresent(file -> rules.addAll(file.all()));
        book.tenants().values().forEach(tenant -> rules.addAll(tenant.rules()));
        rules.removeIf(
                rule -> tenantOf(rule.identity()).filter(Tenant::isRemoved).isPresent());
        this.ofAll = new GrantedPaths(rules);
        Map<Identity, List<Rule>> grouped = new HashMap<>();
        for (Rule rule : rules) {
            Identity key = tenantOf(rule.identity()).map(Tenant::login).orElseGet(() -> keyOf(rule.identity()));
            for (Identity spelling : spellingsOf(key)) {
                grouped.computeIfAbsent(spelling, first -> new ArrayList<>()).add(rule);
            }
            if (key.scheme().equals(AclScheme.SASL)) {
                grouped.computeIfAbsent(SASL_SUPER, first -> new ArrayList<>()).add(rule);
            } else if (key.scheme().equals(AclScheme.IP)) {
                prefixLengths.add(key.id().length());
            } else if (key.scheme().equals(AclScheme.DIGEST)) {
                digestUsers.add(DigestIds.userOf(key.id()));
            }
        }
        grouped.forEach((identity, own) -> byIdentity.put(identity, new GrantedPaths(own)));
    }

    /** OpenSSL prints the parts of a subject in the opposite order to Java. */
    public static List<Identity> spellingsOf(Identity identity) {
        if (!identity.scheme().equals(AclScheme.X509)) {
            return List.of(identity);
        }
        List<String> parts = SUBJECT_PART
                .matcher(identity.id())
                .results()
                .map(MatchResult::group)
                .toList();
        return Stream.of(identity, new Identity(AclScheme.X509, String.join(",", parts.reversed())))
                .distinct()
                .toList();
    }

    static Identity keyOf(Identity identity) {
        return switch (identity.scheme()) {
            // A link-local IPv6 address ends with the name of an interface.
            case AclScheme.IP ->
                new Identity(AclScheme.IP, IpRange.prefixOf(identity.id().split("%", 2)[0]));
            case AclScheme.ANY_SASL -> new Identity(AclScheme.SASL, identity.id());
            default -> identity;
        };
    }

    /** Returns where the rules come from. */
    public RuleBook book() {
        return book;
    }

    /** Returns the rules of the file in its order, and then those of the tenants. */
    public List<Rule> all() {
        return Collections.unmodifiableList(rules);
    }

    public RuleMode mode() {
        return book.effectiveMode();
    }

    /** Returns the tenant, perhaps a removed one, whose login has this name. The hash of a password does not matter. */
    public Optional<Tenant> tenantOf(Identity identity) {
        if (tenants.isEmpty()) {
            return Optional.empty();
        }
        boolean isDigest = identity.scheme().equals(AclScheme.DIGEST);
        return Optional.ofNullable(
                tenants.get(isDigest ? new Identity(AclScheme.DIGEST, DigestIds.userOf(identity.id())) : identity));
    }

    /** Returns whether an identity has the name of a tenant, but a password that does not count, or the tenant is removed. */
    boolean refuses(Identity identity) {
        return tenantOf(identity).filter(tenant -> !tenant.accepts(identity)).isPresent();
    }

    /** Returns the rules that apply to a client, in the order of {@link #all}. */
    public List<Rule> applyingTo(List<Identity> identities) {
        Set<Rule> own = new HashSet<>();
        pathsOf(identities).forEach(paths -> own.addAll(paths.rules()));
        return rules.stream().filter(own::contains).toList();
    }

    /** Returns whether rules name this user of the scheme digest, but only with other passwords. */
    boolean isWrongPassword(Identity identity) {
        return identity.scheme().equals(AclScheme.DIGEST)
                && digestUsers.contains(DigestIds.userOf(identity.id()))
                && pathsOfOne(identity) == null;
    }

    /** Returns whether the stored rules contain the hash of a password. */
    boolean hasHashes() {
        return !digestUsers.isEmpty()
                || book.file().stream()
                        .flatMap(file -> file.all().stream())
                        .anyMatch(rule -> rule.identity().scheme().equals(AclScheme.DIGEST));
    }

    /** Returns the subtrees of each identity that has any. */
    List<GrantedPaths> pathsOf(List<Identity> identities) {
        List<GrantedPaths> found = new ArrayList<>();
        addIfPresent(byIdentity.get(ANYONE), found);
        for (Identity identity : identities) {
            if (!identity.scheme().equals(AclScheme.IP)) {
                addIfPresent(pathsOfOne(identity), found);
            } else if (!prefixLengths.isEmpty() && !identities.contains(PROXIED)) {
                String bits = keyOf(identity).id();
                for (int length : prefixLengths.headSet(bits.length(), true)) {
                    addIfPresent(byIdentity.get(new Identity(AclScheme.IP, bits.substring(0, length))), found);
                }
            }
        }
        return found;
    }

    private @Nullable GrantedPaths pathsOfOne(Identity identity) {
        Optional<Tenant> tenant = tenantOf(identity);
        if (tenant.isEmpty()) {
            return byIdentity.get(keyOf(identity));
        }
        return tenant.get().accepts(identity) ? byIdentity.get(tenant.get().login()) : null;
    }

    private static void addIfPresent(@Nullable GrantedPaths paths, List<GrantedPaths> found) {
        if (paths != null) {
            found.add(paths);
        }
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
