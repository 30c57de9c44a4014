/**
 * The migration from ZooKeeper. This package has the part that runs in the server's process, and {@code command} the part
 * that the operator runs. ZooKeeper's files are known only to {@code storage.zookeeper}. See docs/decisions/0021-taking-over.md.
 */
package io.paddock.server.migration;
