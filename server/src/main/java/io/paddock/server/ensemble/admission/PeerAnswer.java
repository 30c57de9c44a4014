package io.paddock.server.ensemble.admission;

/**
 * The message with which a server answers a probe.
 *
 * @param report its account of itself
 * @param incarnation that of its start
 * @param lastSeen the highest number that it has seen of the asking server
 * @param announced the highest number that it has announced to the asking server
 * @param isAllowanceSpent see {@link ProbeReply#isAllowanceSpent}
 * @param roster see {@link ProbeReply#roster}
 */
public record PeerAnswer(
        ServerReport report, long incarnation, long lastSeen, long announced, boolean isAllowanceSpent, String roster) {
    /** Returns the answer of a server in this state. */
    public static PeerAnswer of(AdmissionState state, LocalFacts facts, int asker) {
        RollbackCounters counters = state.record().counters();
        return new PeerAnswer(
                ServerReport.of(state, facts),
                counters.incarnation(),
                counters.seenOf(asker),
                counters.announcedTo(asker),
                state.record().spentAllowances().contains(asker),
                facts.settings().roster());
    }

    /**
     * Returns the answer as the asking server reads it.
     *
     * @param before its counters before it asked; the peer may have announced more since it answered
     */
    public ProbeReply replyOf(int peer, RollbackCounters before) {
        return new ProbeReply(
                report,
                lastSeen,
                lastSeen >= before.incarnation(),
                announced < before.seenOf(peer),
                isAllowanceSpent,
                roster);
    }

    /** Returns the answer as lines of text. */
    public String encode() {
        Fields fields = new Fields();
        fields.put("clusterId", report.clusterId());
        fields.put("phase", report.phase());
        fields.put("service", report.service());
        fields.put("copy", report.copy());
        fields.putPosition("last", report.last());
        fields.put("term", report.term());
        fields.put("leads", report.leads());
        fields.putMembership(report.membership());
        report.rollback().ifPresent(fields::putRollback);
        report.branch().ifPresent(fields::putBranch);
        fields.put("allowsWiped", report.allowsWiped());
        fields.put("incarnation", incarnation);
        fields.put("lastSeen", lastSeen);
        fields.put("announced", announced);
        fields.put("allowanceSpent", isAllowanceSpent);
        fields.put("roster", roster);
        return fields.text();
    }

    /**
     * Returns the answer in these lines.
     *
     * @throws IllegalArgumentException if they are malformed
     */
    public static PeerAnswer decode(String text) {
        Fields fields = Fields.parse(text);
        ServerReport report = new ServerReport(
                fields.number("clusterId"),
                Phase.valueOf(fields.string("phase")),
                ServerReport.Service.valueOf(fields.string("service")),
                ServerReport.Copy.valueOf(fields.string("copy")),
                fields.position("last"),
                fields.number("term"),
                fields.isSet("leads"),
                fields.membership(),
                fields.rollback(),
                fields.branch(),
                fields.isSet("allowsWiped"));
        return new PeerAnswer(
                report,
                fields.number("incarnation"),
                fields.number("lastSeen"),
                fields.number("announced"),
                fields.isSet("allowanceSpent"),
                fields.string("roster"));
    }
}
