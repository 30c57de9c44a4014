/**
 * Keeps old checkpoints and log segments, from which any later state can be computed. It does not know what entries mean.
 *
 * <p>Point-in-time recovery is rarely needed, so it must cost next to nothing on other days, and work without preparation.
 * The Raft log already has every write with its time and author, and applying it is deterministic. So a server only keeps
 * hard links, which relies on segment files never being reused. If the log no longer continues this archive, the archive
 * begins anew, so it never mixes two ensembles.
 *
 * <p>The archive ends by time, with eight checkpoints in {@code paddock.pastHours}. RocksDB keeps deleted values until it
 * compacts them, so the server rewrites its store before a checkpoint. It does so only if the store is no larger than a
 * 64th of {@code paddock.pastBytesMax}, because rewritten tables are not shared between checkpoints. As a result, even a
 * quiet server does not keep its whole log, and a standalone server needs backups to recover from a corrupt store.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>A change feed with old values that is always on: it writes everything once more, and each change would first have
 *       to read the old value.
 *   <li>Versions in the store: they need a new format, and slow down listings.
 *   <li>Letting Raft keep its log for a day: each start reads the whole log, and each entry takes heap.
 *   <li>A log entry that restores a subtree: servers have different archives, so the entry would have to carry the data
 *       anyway. The shell's {@code restore} writes ordinary requests instead, to which ACLs, quotas and watches apply.
 * </ul>
 */
package io.paddock.server.storage.past;
