/**
 * Access rules, which grant subtrees to identities. This package knows paths and identities, but no requests.
 *
 * <p>ACLs are not inherited, and most applications create open znodes, so operators need rules to confine applications
 * that they cannot change. Inherited ACLs would change what ZooKeeper's requests mean.
 *
 * <p>Each server decides for its own clients, and replaces a request without a grant before it enters the log. So the
 * state machine knows no rules, and a faulty record cannot make replicas differ.
 *
 * <p>Rules only grant, and only whole subtrees. So one check of its root decides a recursive request, and only a listing
 * above a grant is filtered. With rules that deny, their order would matter, and every listing, search and recursive watch
 * would need a filter. Each change rebuilds the index of the rules, which would be too slow for far more than 10,000
 * tenants.
 *
 * <p>A tenant's valid password proves an identity that matches every ACL entry for its user. Rewriting the ACLs instead
 * would race with clients that still create znodes with the old password.
 *
 * <p>A session that loses its grants is left to expire, so its client learns of the trouble before it loses a lock. A
 * handshake shows no identity and renews the session, so the session's server tells the others to reject it.
 */
@NullMarked
package io.paddock.server.security.rules;

import org.jspecify.annotations.NullMarked;
