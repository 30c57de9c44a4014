/**
 * Backups and imports. Decides when a scheduled backup is due and which old ones are deleted, builds a tree from a
 * backup, and reads ZooKeeper's data files. Knows neither the network nor Raft.
 */
package io.paddock.server.storage.backup;
