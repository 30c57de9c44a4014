/**
 * Configuration in files: reads several formats, compares them with the znodes of an ensemble, changes these to match,
 * and exports them.
 *
 * <p>Knows files and the interface of a tree, but no client, no commands and no terminal. Checks everything that can be
 * checked before the first write.
 *
 * <p>If the last transaction of an interrupted apply had no reply, a rollback decides from the znodes whether
 * that transaction was written. It can err only if somebody has meanwhile made or undone one of the same changes.
 * An apply sets an ACL before the data if the data needs the new ACL, and otherwise afterwards.
 *
 * <p>The record gets the ACL of the first protected secret, with an entry for the applying session. Without such
 * a secret, it gets the root's ACL if that gives the session {@code rwa}, or else an open ACL.
 *
 * <p>A concurrent export to the same directory fails if the file system has locks. Of two exports to the same
 * file, the later one wins, but they must not overlap if the directory of that file is read-only.
 */
package io.paddock.provision;
