/**
 * The messages between servers other than Raft's, on the second port of server.N: forwarded batches, reports of
 * sessions, snapshots, and identities.
 * Does not know the contents of batches and reports.
 */
package io.paddock.server.ensemble.peer;
