/**
 * Takes over from a running ZooKeeper, and gives the data back. See docs/decisions/0021-taking-over.md.
 */
package io.paddock.server.takeover;
