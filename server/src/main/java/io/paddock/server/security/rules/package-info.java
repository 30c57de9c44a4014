/**
 * Access rules, which grant subtrees to identities. Each server reads its own file and decides for its own clients, so
 * neither the log nor the state machine knows the rules. This package knows paths and identities, but no requests.
 */
@NullMarked
package io.paddock.server.security.rules;

import org.jspecify.annotations.NullMarked;
