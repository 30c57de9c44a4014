/**
 * Backups. Decides when a scheduled backup is due and which old ones are deleted, and builds a tree from a
 * backup. Knows neither the network nor Raft.
 *
 * <p>To leave the disk to the Raft log, a scheduled backup works in short steps, and rests three times as long as it
 * works. The server makes no extra backup after a restart or a restore, because that could displace one that is still
 * needed. If a client is an operator only because no ACL restricts it, the name of its backup ends in
 * {@code -unlisted.snapshot}. Such backups replace only each other, and leave the schedule unchanged.
 *
 * <p>An interrupted upload stays in {@code /zookeeper/restore} until the next restore, and only the super user can read
 * it there. The tree of a dry run that no restore has used stays in the directory {@code restore.trial} for up to an
 * hour.
 */
package io.paddock.server.storage.backup;
