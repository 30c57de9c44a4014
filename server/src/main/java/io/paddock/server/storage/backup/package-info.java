/**
 * Backups. Decides when a scheduled backup is due and which old ones are deleted, and builds a tree from a
 * backup. Knows neither the network nor Raft.
 */
package io.paddock.server.storage.backup;
