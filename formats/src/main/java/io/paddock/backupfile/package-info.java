/**
 * The file format of backups: its reader, its writer, and the rules that a restorable tree follows. It uses only the
 * JDK, and knows nothing of a server or a shell.
 */
package io.paddock.backupfile;
