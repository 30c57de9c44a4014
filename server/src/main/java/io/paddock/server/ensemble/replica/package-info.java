/**
 * This server's copy of the replicated state: it opens the store, applies entries, installs snapshots and tracks the
 * leader. Servers compare digests at the same log entries to detect a copy that differs, and agree on the format that
 * all their releases can read.
 */
package io.paddock.server.ensemble.replica;
