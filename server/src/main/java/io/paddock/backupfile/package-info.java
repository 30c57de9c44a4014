/**
 * The file format of backups: its reader, its writer, and the rules that a restorable tree follows. It uses only the
 * JDK and ZooKeeper's records, and knows nothing of a server.
 */
package io.paddock.backupfile;
