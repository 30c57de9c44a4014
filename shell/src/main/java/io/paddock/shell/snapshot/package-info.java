/**
 * Backups that operators save: the format of the file, its contents, and its conversion to ZooKeeper's files. Knows files and streams, but
 * no connection. A file is never held in memory as a whole.
 */
package io.paddock.shell.snapshot;
