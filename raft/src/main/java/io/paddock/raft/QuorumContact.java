package io.paddock.raft;

/**
 * The evidence of a leader that it still leads.
 *
 * @param ageMs a quorum has followed it until so long ago, so no successor was elected earlier
 * @param index no member had applied a later entry {@link RaftTimeouts#progressMs} ago
 */
public record QuorumContact(long ageMs, long index) {}
