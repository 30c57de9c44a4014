package io.paddock.server.ensemble.protocol;

/**
 * The leader's answer to a {@link LeaseRequest}. The lease starts {@code ageMs} before {@code sentMs}.
 *
 * @param term that of the request
 * @param sentMs that of the request
 * @param leaderMs when the request arrived, by the leader's monotonic clock
 * @param ageMs see {@link io.paddock.raft.QuorumContact#ageMs}
 * @param index see {@link io.paddock.raft.QuorumContact#index}
 */
public record LeaseGrant(long term, long sentMs, long leaderMs, long ageMs, long index) {}
