/**
 * Removes empty containers and expired TTL znodes. The leader only proposes removals; the state machine decides.
 */
package io.paddock.server.cleanup;
