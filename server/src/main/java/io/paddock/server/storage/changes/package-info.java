/**
 * The change feed: keeps recent changes of the tree on disk, and streams them to readers. Knows neither HTTP nor the
 * format of events; {@link io.paddock.server.http.api} provides both.
 *
 * <p>The Raft log cannot serve as the feed, because it has requests and not their outcomes, and is purged. Watches and
 * recurring scans miss the changes between two reads. So each server appends the published changes to files of its own,
 * outside the store, whose checkpoints would otherwise contain them. All servers record the same changes with the same
 * zxids, so a reader can continue at any of them.
 *
 * <p>A change needs no fsync, because the server replays its log after a crash. If the log index and the digest in the
 * files then do not match the store, the feed starts anew, and readers learn of the gap. A slow reader never holds back
 * writes, because one reader could then stop all writers.
 */
package io.paddock.server.storage.changes;
