/**
 * The file format of backups: its reader, its writer, and the rules that a restorable tree follows. It uses only the
 * JDK and ZooKeeper's records, and knows nothing of a server: the shell compiles the same sources, through a symbolic link.
 */
package io.paddock.backupfile;
