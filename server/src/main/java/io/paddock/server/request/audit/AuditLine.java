package io.paddock.server.request.audit;

import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.tree.CreateMode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The beginning of a line: keys and values, separated by tabs, as ZooKeeper 3.9.5 writes them. Immutable.
 *
 * @param text the line so far
 */
public record AuditLine(String text) {

    private static final Set<String> NAMELESS =
            Set.of(AclScheme.SUPER, AclScheme.ANY_SASL, AclScheme.DIGEST_USER, AccessRules.PROXIED.scheme());
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");
    private static final int EXCERPT_CHARS = 100;

    static AuditLine of() {
        return new AuditLine("");
    }

    /**
     * Returns the line with another pair, unless its value is empty. A value cannot forge a line or a pair.
     */
    AuditLine with(String key, String value) {
        return value.isEmpty() ? this : new AuditLine(text + key + "=" + plain(value) + "\t");
    }

    /** Replaces line breaks, tabs and other control characters by spaces. */
    public static String plain(String text) {
        return CONTROLS.matcher(text).replaceAll(" ");
    }

    /** Like {@link #plain}, and shortens a text that is longer than any valid argument. */
    public static String excerpt(String text) {
        return plain(text.length() > EXCERPT_CHARS ? text.substring(0, EXCERPT_CHARS) + "..." : text);
    }

    /** Returns the complete line. */
    String ended(String result) {
        return text + "result=" + result;
    }

    static String hex(long session) {
        return "0x" + Long.toHexString(session);
    }

    /**
     * Returns the names that a client has proven, including its address. Leaves out the hashes of passwords, and
     * identities that only stand for permissions.
     */
    public static String users(List<Identity> client) {
        return client.stream()
                .filter(identity -> !NAMELESS.contains(identity.scheme()))
                .map(AuditLine::user)
                .collect(Collectors.joining(","));
    }

    private static String user(Identity identity) {
        return identity.scheme().equals("digest") ? identity.id().split(":", 2)[0] : identity.id();
    }

    /** Returns the address of a client, or an empty string. */
    public static String address(List<Identity> client) {
        return client.stream()
                .filter(identity -> identity.scheme().equals("ip"))
                .map(Identity::id)
                .findFirst()
                .orElse("");
    }

    /** Returns ZooKeeper's word for the kind of a znode, or an empty text if the flags are invalid. */
    static String mode(int flags) {
        if (!CreateMode.isKnown(flags)) {
            return "";
        }
        return switch (CreateMode.ofFlags(flags)) {
            case TTL -> "persistent_with_ttl";
            case TTL_SEQUENTIAL -> "persistent_sequential_with_ttl";
            case PERSISTENT, EPHEMERAL, PERSISTENT_SEQUENTIAL, EPHEMERAL_SEQUENTIAL, CONTAINER ->
                CreateMode.ofFlags(flags).name().toLowerCase(Locale.ROOT);
        };
    }

    static String acl(List<AclEntry> acl) {
        return acl.stream()
                .map(entry -> entry.scheme() + ":" + idOf(entry) + ":" + Permission.letters(entry.permissions()))
                .collect(Collectors.joining());
    }

    /** The server ignores the id of the scheme auth, and many users write their password there. */
    private static String idOf(AclEntry entry) {
        return switch (entry.scheme()) {
            case AclScheme.DIGEST -> DigestIds.masked(entry.id());
            case AclScheme.AUTH -> entry.id().isEmpty() ? "" : "x";
            default -> entry.id();
        };
    }
}
