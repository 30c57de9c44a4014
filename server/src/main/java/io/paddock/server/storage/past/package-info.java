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
 *
 * <p>If the clock has jumped by more than 2 s, an earlier age or time can mean several states. If the requested path
 * has changed between those states, the server rejects the moment, and names the range of zxids to choose from.
 * {@code log} fails in the same way if it would list a change that may lie outside the requested period.
 *
 * <p>The server also treats a time as ambiguous in these cases:
 *
 * <ul>
 *   <li>Its own clock is off by more than a minute, or by more than a tick in an ensemble of fewer than three servers.
 *   <li>It has just started, and does not know the clock of another server yet.
 *   <li>An upgrade is not finalized, and the time is before a jump. A server that has started after the jump learns of it
 *       only from another server, within three ticks.
 * </ul>
 *
 * <p>No server notices that a clock is set while all servers are down, unless the new time is before the last write. A
 * server also misses a suspension of its machine if the clock is set back before the server runs again. If a clock
 * jumps ahead, the server counts the jump as time that has passed, so its archive reaches back less far.
 *
 * <p>When disk space is low, a server keeps a small archive until writes need the space. Small means below 64 MiB, or a
 * quarter of the reserve if that is less. The server does not delete the archive to make room for its own temporary
 * files. Deleted values can stay longer in the change feed, and in a store of more than 32 MiB until RocksDB compacts
 * them. That size grows with {@code paddock.pastBytesMax}.
 *
 * <p>A server accepts four requests for a replay from the super user and listed operators, which take precedence, and
 * four from other clients.
 *
 * <p>For {@code restore --from}, a znode counts as a parent of sequential znodes if it has sequential children in the
 * backup, or if children of it were deleted before the backup, as with an idle lock or an empty queue.
 */
package io.paddock.server.storage.past;
