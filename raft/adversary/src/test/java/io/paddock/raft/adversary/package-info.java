/** Simulates ensembles of real {@link io.paddock.raft.RaftNode}s, causes faults, and checks Raft's guarantees. */
package io.paddock.raft.adversary;
