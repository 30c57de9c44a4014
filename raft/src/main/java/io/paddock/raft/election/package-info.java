/** Replaces a leader that is dead or makes no progress, notices when this server is left behind, and reports who leads. */
package io.paddock.raft.election;
