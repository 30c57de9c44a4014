/**
 * Keeps the access rules and the tenants in the tree, below {@link io.paddock.path.ZnodePath#RULES}. So they reach every
 * server, every backup and the past like any other znode. {@link io.paddock.server.admin.tenants.RuleStore} reads and writes
 * them, and {@link io.paddock.server.security.rules.AccessControl} enforces them.
 */
@NullMarked
package io.paddock.server.admin.tenants;

import org.jspecify.annotations.NullMarked;
