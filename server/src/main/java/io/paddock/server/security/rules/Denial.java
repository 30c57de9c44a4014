package io.paddock.server.security.rules;

/**
 * The requests of a client in a subtree that had no grant.
 *
 * @param client its users, or its address if it has none
 * @param subtree the smallest one that has all their paths; empty for the denials of a client that would need any rule at all
 * @param permissions those that were missing
 * @param address from which the last request came
 * @param path that of the last request, shortened
 */
public record Denial(String client, String subtree, int permissions, long count, String address, String path) {

    /** Follows the client if no grant was missing, but the permission in an ACL. */
    static final String BY_ACL = " (by an ACL)";

    /** Returns the sum of these denials and later ones of the same client and subtree. */
    public Denial plus(Denial later) {
        return new Denial(
                client, subtree, permissions | later.permissions, count + later.count, later.address, later.path);
    }
}
