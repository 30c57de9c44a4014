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
 *
 * <p>Until the ensemble has stored a file or a command, each server follows its own file. An upgraded ensemble stores
 * them only once it is finalized.
 *
 * <p>A client with a grant also gets:
 *
 * <ul>
 *   <li>The ancestors of its subtrees. The listing of an ancestor shows only the children that lead to a grant. The
 *       client may read and watch the stat of an ancestor, and read its ACL without password hashes. Reading the data of an
 *       ancestor fails unless that data is empty. Creating an ancestor fails with NodeExists, or with NoAuth if the znode is
 *       missing.
 *   <li>The provisioning records of those ancestors. The client may read the stat of the child {@code .provisioned} of
 *       each ancestor. From that, the shell learns whether a source owns the ancestor.
 *   <li>Parts of {@code /zookeeper}. The client may read {@code /zookeeper/config}, the quotas of its readable subtrees,
 *       and the reserved paths for every client.
 * </ul>
 *
 * <p>A recursive request needs a grant on its root. A multi fails at the first part without a grant.
 *
 * <p>A new session has five minutes to log in. A client that resumes a session has 10 s, or its session timeout if that
 * is shorter. Until then its requests fail with NoAuth. If no rule applies to it by then, the server logs it and closes
 * the connection. HTTP callers get status 401.
 *
 * <p>Watches that a client restores before it logs in wait for the login, and then deliver the events that it has
 * missed. The waiting watches of all clients may take an eighth of {@code paddock.clientBytesMax}. Beyond that, the
 * server disconnects a client that has more than about 50 of them.
 *
 * <p>Anybody can compute the password of a session that a migration has taken over. A client that lacks the grant for
 * one of the ephemerals of such a session can resume the session, but cannot write with it, close it or shorten its
 * timeout. Any tenant can end such a session if it has no ephemeral.
 *
 * <p>A server enforces a change before it shows any later write. So the change applies to a new session on every server
 * as soon as the command has returned. It applies to an open connection when the server of that connection has caught
 * up. A server that cannot catch up closes its connections when its lease ends. Only a read-only server keeps serving
 * its last data under its last rules. Changes also apply to watches and to readers of the change feed. If a withdrawn
 * grant returns, a one-shot watch delivers the event that it has missed.
 *
 * <p>A client is disconnected at once if its tenant's login has ended, or if it may neither create nor delete one of
 * its ephemerals any more. All servers then reject its session until the grant returns, so the session expires after
 * its timeout. A client that has no grant left and no ephemeral is disconnected after 10 s.
 *
 * <p>Only ACLs decide which values the console treats as protected, because copies lack the rules. The shell's plans
 * also follow the rules.
 */
@NullMarked
package io.paddock.server.security.rules;

import org.jspecify.annotations.NullMarked;
