/**
 * The HTTP API for programs without a ZooKeeper client. {@link io.paddock.server.http.api.Routes} lists its
 * operations. Each caller has a session of its own, through a client inside this process. So its requests take the
 * same path, with the same limits, as those of every other client.
 *
 * <p>In an import, all steps but {@code setAcl} form one transaction, and ACLs follow afterwards. Until then, the
 * caller has the permissions {@code cda} on a new znode whose ACL would not let it create the children. If a
 * znode gets new data and an ACL that does not let everybody read, the server sets that ACL before the
 * transaction, with all permissions for the caller until the end. If another client then makes the transaction
 * fail, that ACL stays. An import or a copy fails before it writes if it would lose a property, such as a TTL.
 *
 * <p>For the check of host names, a request counts as a program's if it has neither {@code Origin} nor
 * {@code Sec-Fetch-Site}, and its {@code User-Agent} does not begin with {@code Mozilla/}.
 */
package io.paddock.server.http.api;
