/**
 * The files of a server. This package lays out, checks and locks its directories; {@code backup} has backups and
 * imports, and {@code changes} the change feed. The store and the Raft log are in their own modules.
 */
package io.paddock.server.storage;
