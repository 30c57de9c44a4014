/**
 * Keeps the access rules and the tenants in the tree, below {@link io.paddock.path.ZnodePath#RULES}. So they reach every
 * server, every backup and the past like any other znode. {@link io.paddock.server.admin.tenants.RuleStore} reads and writes
 * them, and {@link io.paddock.server.security.rules.AccessControl} enforces them.
 *
 * <p>The apply thread loads a change before it takes the next entry. A file of rules counts only once a majority of the
 * voters has it, because no single server can know whether its own is outdated. A restore keeps the present records,
 * because revocations must outlast it.
 */
@NullMarked
package io.paddock.server.admin.tenants;

import org.jspecify.annotations.NullMarked;
