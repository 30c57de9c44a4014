package io.paddock.server.ensemble.admission;

/**
 * The answer of a peer to a probe, which records nothing at the peer.
 *
 * @param report its account of itself
 * @param lastSeen the highest number that it has seen of the asking server, or 0
 * @param hasConfirmed whether it has recorded this start of the asking server
 * @param evidence the number that the asking server had seen of it before the probe, if it knows of less; otherwise 0
 * @param isReplaced whether the asking server had confirmed a later start of it before the probe
 * @param isAllowanceSpent whether the asking server is one of its {@link ServerRecord#spentAllowances}
 * @param roster its {@code server.N} lines as in {@link io.paddock.raft.RaftMember#roster}; empty with reconfig, unless they have groups
 */
public record ProbeReply(
        ServerReport report,
        long lastSeen,
        boolean hasConfirmed,
        long evidence,
        boolean isReplaced,
        boolean isAllowanceSpent,
        String roster) {
    /** Returns whether the peer has started from an old copy, or from an empty disk. */
    public boolean isRolledBack() {
        return evidence > 0;
    }

    /** Returns the reply after the peer has recorded this start. */
    public ProbeReply confirmed() {
        return new ProbeReply(report, lastSeen, true, evidence, isReplaced, isAllowanceSpent, roster);
    }
}
