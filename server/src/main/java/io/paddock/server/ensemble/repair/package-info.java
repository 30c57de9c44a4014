/**
 * Finds corruption in the store of this server, and replaces the store from a checkpoint, the log or another server. Log and
 * vote stay, see docs/decisions/0015-damaged-stores.md. It knows nothing of clients, and does not decide who votes.
 */
package io.paddock.server.ensemble.repair;
