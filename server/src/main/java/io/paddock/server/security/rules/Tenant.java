package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * An application with its subtree, its login and its limits.
 *
 * @param login a {@code digest} user without a hash, a {@code sasl} user, or the subject of a certificate
 * @param rules the one for its root, and then its further ones. A removed tenant has none, and stays only so that neither
 *     a file nor an ACL nor a backup admits its login again
 */
public record Tenant(String name, Identity login, String root, Passwords passwords, Limits limits, List<Rule> rules) {

    /**
     * The valid passwords, as ids of the scheme {@code digest}.
     *
     * @param old those that count until their rotation is finished
     */
    public record Passwords(List<String> current, List<String> old) {
        public static final Passwords NONE = new Passwords(List.of(), List.of());

        /** Copies the lists. */
        public Passwords {
            current = List.copyOf(current);
            old = List.copyOf(old);
        }

        /** Leaves out the hashes. */
        @Override
        public String toString() {
            return current.size() + " current and " + old.size() + " old passwords";
        }
    }

    /**
     * The quota and the rate limit. Each number may be {@link #UNLIMITED}.
     *
     * @param rate the requests per second on each server
     */
    public record Limits(long nodes, long bytes, int rate) {
        public static final int UNLIMITED = -1;
        public static final Limits NONE = new Limits(UNLIMITED, UNLIMITED, UNLIMITED);
    }

    /** Copies the rules. */
    public Tenant {
        rules = List.copyOf(rules);
    }

    public boolean isRemoved() {
        return rules.isEmpty();
    }

    public boolean hasPassword() {
        return login.scheme().equals(AclScheme.DIGEST);
    }

    /** Returns what stays after its removal. */
    public Tenant removed() {
        return new Tenant(name, login, root, Passwords.NONE, Limits.NONE, List.of());
    }

    /** Returns this removed tenant under a name that no operator can choose, so that its login stays ended. */
    public Tenant withoutName() {
        UUID ofLogin = UUID.nameUUIDFromBytes(Rule.nameOf(login).getBytes(StandardCharsets.UTF_8));
        return new Tenant("~" + ofLogin, login, root, passwords, limits, rules);
    }

    /** Returns this tenant with other passwords. */
    public Tenant with(Passwords others) {
        return new Tenant(name, login, root, others, limits, rules);
    }

    /** Returns whether an identity with the name of its login counts. */
    boolean accepts(Identity presented) {
        return hasPassword()
                ? passwords.current().contains(presented.id())
                        || passwords.old().contains(presented.id())
                : !isRemoved();
    }
}
