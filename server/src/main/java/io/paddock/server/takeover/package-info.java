/**
 * The part of a migration from ZooKeeper that runs in the server's process. See docs/decisions/0021-taking-over.md.
 */
package io.paddock.server.takeover;
