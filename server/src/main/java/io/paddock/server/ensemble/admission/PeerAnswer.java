package io.paddock.server.ensemble.admission;

import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The message with which a server answers a probe.
 *
 * @param report its account of itself
 * @param incarnation that of its start
 * @param lastSeen the highest number that it has seen of the asking server
 * @param announced the highest number that it has announced to the asking server
 * @param isAllowanceSpent see {@link ProbeReply#isAllowanceSpent}
 * @param roster see {@link ProbeReply#roster}
 * @param trouble see {@link Admission#trouble}
 */
public record PeerAnswer(
        ServerReport report,
        long incarnation,
        long lastSeen,
        long announced,
        boolean isAllowanceSpent,
        String roster,
        String trouble) {

    /** Creates the answer of a server with sound files. */
    public PeerAnswer(
            ServerReport report,
            long incarnation,
            long lastSeen,
            long announced,
            boolean isAllowanceSpent,
            String roster) {
        this(report, incarnation, lastSeen, announced, isAllowanceSpent, roster, "");
    }

    PeerAnswer with(String found) {
        return new PeerAnswer(report, incarnation, lastSeen, announced, isAllowanceSpent, roster, found);
    }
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
                announced < before.seenOf(peer) ? before.seenOf(peer) : 0,
                incarnation < before.starts().getOrDefault(peer, 0L),
                isAllowanceSpent,
                roster);
    }

    /** Returns the answer as lines of text. */
    public String encode() {
        Fields fields = new Fields();
        fields.put("clusterId", report.clusterId());
        fields.put("phase", wireName(report.phase()));
        fields.put("service", wireName(report.service()));
        fields.put("copy", wireName(report.copy()));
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
        if (report.hasCutLog()) {
            fields.put("cut", true);
        }
        if (!trouble.isEmpty()) {
            fields.put("trouble", trouble);
        }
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
                find(Phase.values(), PeerAnswer::wireName, fields.string("phase")),
                find(ServerReport.Service.values(), PeerAnswer::wireName, fields.string("service")),
                find(ServerReport.Copy.values(), PeerAnswer::wireName, fields.string("copy")),
                fields.position("last"),
                fields.number("term"),
                fields.isSet("leads"),
                fields.membership(),
                fields.rollback(),
                fields.branch(),
                fields.isSet("allowsWiped"),
                fields.has("cut"));
        return new PeerAnswer(
                report,
                fields.number("incarnation"),
                fields.number("lastSeen"),
                fields.number("announced"),
                fields.isSet("allowanceSpent"),
                fields.string("roster"),
                fields.has("trouble") ? fields.string("trouble") : "");
    }

    private static <E> E find(E[] constants, Function<E, String> nameOf, String name) {
        return Stream.of(constants)
                .filter(constant -> nameOf.apply(constant).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown value " + name + " in the answer to a probe"));
    }

    private static String wireName(Phase phase) {
        return switch (phase) {
            case ASKING -> "ASKING";
            case WAITING -> "WAITING";
            case LEARNING -> "LEARNING";
            case MEMBER -> "MEMBER";
            case OUTSIDE -> "OUTSIDE";
            case FENCED -> "FENCED";
        };
    }

    private static String wireName(ServerReport.Service service) {
        return switch (service) {
            case NOT_YET -> "NOT_YET";
            case INTERRUPTED -> "INTERRUPTED";
            case SERVING -> "SERVING";
        };
    }

    private static String wireName(ServerReport.Copy copy) {
        return switch (copy) {
            case NONE -> "NONE";
            case STORE -> "STORE";
            case UNREAD_LOG -> "UNREAD_LOG";
            case LOG -> "LOG";
        };
    }
}
