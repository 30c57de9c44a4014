/**
 * Finds corruption in the store of this server, and replaces the store from a checkpoint, the log or another server. It
 * knows nothing of clients, and does not decide who votes. docs/internals/architecture.md#corrupt-files has the order of
 * the sources.
 *
 * <p>The server keeps its log, term and vote. Treating a corrupt store as a lost disk would cost a vote, and the repair
 * would then need a leader that may depend on this vote. The server restarts within its process, because not every
 * installation has a service manager.
 *
 * <p>A running server gets its replacement, keeps voting until the others are a quorum without it, and then restarts. It
 * does not wait if a read or a write fails, or with at most two voters. It offers no read-only mode until it has caught
 * up. After a crash, the note {@code store-is-damaged} makes it repeat the repair.
 *
 * <p>The old store moves to {@code damaged}. Once a sound copy supersedes it, the server deletes it at the next repair, or
 * when the free space is below its size plus 256 MB. After a lost log, that needs a leader that has committed as many
 * entries. Copies that an operator's decision or a rewind has replaced stay until the operator deletes them, as {@code
 * damaged.1} and so on. The old store goes before its replacement arrives only if the disk cannot hold both, and the other
 * voters, or a quorum of them, report sound stores.
 */
package io.paddock.server.ensemble.repair;
