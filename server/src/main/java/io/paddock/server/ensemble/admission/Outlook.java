package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds out whether the servers of one cluster ID elect a leader by themselves. It puts each server's question to {@link
 * Recovery} and each vote to {@link AdmissionState}, and has no conditions of its own for them. It decides nothing.
 *
 * <p>A report lacks a learner's floor, the term of a cut and whether {@code paddock.allowWipedServer} is used up. This
 * class assumes the worst of each, so it may report a standstill in the moments before an election.
 */
public final class Outlook {
    private final SortedMap<Integer, ServerReport> reports = new TreeMap<>();
    private final SortedMap<Integer, AdmissionState> admitted = new TreeMap<>();
    private final List<RaftMember> listed;
    private final LogMembership membership;
    private final ServerRecord record;

    private Outlook(Map<Integer, ServerReport> given, List<RaftMember> listed, boolean haveRecords) {
        this.listed = listed;
        given.forEach((server, report) -> reports.put(server, started(report)));
        LogMembership known = reports.values().stream()
                .map(ServerReport::membership)
                .reduce(LogMembership.NONE, LogMembership::orNewer);
        membership = known.isEmpty() ? LogMembership.of(listed, LogPosition.START) : known;
        record = haveRecords ? ServerRecord.EMPTY.edited(draft -> draft.membership = membership) : ServerRecord.EMPTY;
        reports.keySet().forEach(server -> admit(server).ifPresent(state -> admitted.put(server, state)));
    }

    /**
     * Returns why these running servers wait, if they do. One that its record would admit has left the phase WAITING.
     *
     * @param reports by server, of those that answer
     * @param listed the {@code server.N} lines
     */
    public static Optional<Standstill> now(Map<Integer, ServerReport> reports, List<RaftMember> listed) {
        return new Outlook(reports, listed, false).standstill(Set.of());
    }

    /** Like {@link #now}, for the time after the stopped ones among these servers have started. */
    public static Optional<Standstill> afterStart(Map<Integer, ServerReport> reports, List<RaftMember> listed) {
        return new Outlook(reports, listed, true).standstill(Set.of());
    }

    /** Like {@link #now}, for the answers that one server has. Nothing before they are complete, or before a bootstrap. */
    static Optional<Standstill> of(
            AdmissionSettings settings, ServerReport own, Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {
        Survey survey = new Survey(settings, own, replies, unreachable);
        Map<Integer, ServerReport> reports = new TreeMap<>(Map.of(settings.self(), own));
        replies.forEach((peer, reply) -> reports.put(peer, reply.report()));
        reports.keySet().removeAll(survey.foreign().keySet());
        // A fenced server asks nobody. One that asks without a log may be about to bootstrap with the others.
        boolean isKnown = survey.isComplete()
                && own.phase() != Phase.FENCED
                && reports.values().stream().noneMatch(report -> report.phase() == Phase.ASKING && !report.hasLog())
                && (reports.values().stream().anyMatch(ServerReport::showsEnsemble)
                        || !survey.foreign().isEmpty());
        return isKnown
                ? new Outlook(reports, settings.listed(), false)
                        .standstill(survey.foreign().keySet())
                : Optional.empty();
    }

    /** Returns the report after the server has read its log, and the others have confirmed its start. */
    private static ServerReport started(ServerReport report) {
        Phase confirmed = report.hasLog() ? Phase.MEMBER : Phase.WAITING;
        return new ServerReport(
                report.clusterId(),
                report.phase() == Phase.ASKING ? confirmed : report.phase(),
                report.service(),
                report.hasLog() ? Copy.LOG : report.copy(),
                report.last(),
                report.term(),
                report.leads(),
                report.membership(),
                report.rollback(),
                report.branch(),
                report.allowsWiped(),
                report.hasCutLog());
    }

    /** Returns the state in which the server takes part in an election, if it does. */
    private Optional<AdmissionState> admit(int server) {
        ServerReport report = reports.get(server);
        if (report.phase() == Phase.FENCED) {
            return Optional.empty();
        }
        Recovery recovery = recoveryOf(server);
        Optional<Set<Integer>> electable =
                report.hasCutLog() ? Optional.of(recovery.electableAfterCut(report.term())) : Optional.empty();
        if (report.phase().isSound()) {
            return Optional.of(state(record, report.phase(), Set.of(), electable));
        }
        return recovery.decide().map(next -> {
            boolean hasFloor = report.hasLog() && !report.last().isBefore(next.floor());
            Set<Integer> sponsors = new Recovery(next, recovery.facts(), recovery.survey()).sponsors();
            return state(next, hasFloor ? Phase.MEMBER : Phase.LEARNING, sponsors, electable);
        });
    }

    private Recovery recoveryOf(int server) {
        Map<Integer, ProbeReply> replies = new TreeMap<>();
        reports.forEach((peer, report) -> replies.put(peer, new ProbeReply(report, 0, true, 0, false, false, "")));
        replies.remove(server);
        Set<Integer> others = new TreeSet<>();
        listed.forEach(line -> others.add(line.id()));
        reports.values().forEach(report -> report.membership().servers().forEach(member -> others.add(member.id())));
        AdmissionSettings settings = new AdmissionSettings(server, listed, Set.of(Option.RECONFIG));
        LocalFacts facts = new LocalFacts(
                settings, LocalFacts.Disk.EMPTY, ClusterId.NONE, Optional.empty(), Optional.empty(), 0, 0);
        return new Recovery(record, facts, new Survey(settings, reports.get(server), replies, others));
    }

    private AdmissionState state(
            ServerRecord next, Phase phase, Set<Integer> sponsors, Optional<Set<Integer>> electable) {
        return new AdmissionState(next, phase, reports.keySet(), Set.of(), sponsors, electable, true, false, 0);
    }

    /** @param foreign the servers that answer with another cluster ID */
    private Optional<Standstill> standstill(Set<Integer> foreign) {
        boolean hasLeader = reports.values().stream().anyMatch(report -> report.leads() || report.isServing());
        return hasLeader || admitted.keySet().stream().anyMatch(this::wins)
                ? Optional.empty()
                : Optional.of(explain(foreign));
    }

    /** Raft's part: a candidate counts by the membership in its own log, and gets no vote from a newer log. */
    private boolean wins(int candidate) {
        ServerReport report = reports.get(candidate);
        LogMembership used = report.membership().isEmpty() ? membership : report.membership();
        Set<Integer> votes = new TreeSet<>(Set.of(candidate));
        admitted.forEach((voter, state) -> {
            ServerReport own = reports.get(voter);
            boolean isNewer = own.hasLog() && report.last().isBefore(own.last());
            if (!isNewer && state.mayVoteFor(candidate, report.last())) {
                votes.add(voter);
            }
        });
        return admitted.get(candidate).mayCampaign()
                && used.hasVoter(candidate)
                && used.quorum().isMetBy(votes);
    }

    private Standstill explain(Set<Integer> foreign) {
        Set<Integer> missing = new TreeSet<>(membership.quorum().voters());
        missing.removeAll(reports.keySet());
        Set<Integer> lost = voters(report -> report.phase() == Phase.WAITING || report.phase() == Phase.LEARNING);
        if (missing.isEmpty()
                && !lost.isEmpty()
                && voters(report -> !report.hasLog()).isEmpty()) {
            // Only the lines can keep voters with logs from a rollback.
            missing.addAll(RaftMember.voters(listed));
            missing.removeAll(reports.keySet());
        }
        Set<Integer> apart = new TreeSet<>(missing);
        apart.retainAll(foreign);
        missing.removeAll(apart);
        List<String> causes = new ArrayList<>();
        add(causes, apart, "has another cluster ID", "have another cluster ID");
        add(
                causes,
                voters(ServerReport::hasCutLog),
                "has cut a corrupt end off its log",
                "have cut corrupt ends off their logs");
        add(causes, lost, "is new or has lost data", "are new or have lost data");
        add(causes, voters(report -> report.phase() == Phase.FENCED), "is fenced", "are fenced");
        boolean concernsData = !causes.isEmpty() || missing.isEmpty();
        add(causes, missing, "is missing", "are missing");
        if (causes.isEmpty()) {
            causes.add("a server that is no voter any more has the newest log");
        }
        return new Standstill(String.join(", and ", causes), remedy(missing, apart), concernsData);
    }

    private static String remedy(Set<Integer> missing, Set<Integer> apart) {
        if (!missing.isEmpty()) {
            return "Start " + names(missing) + ", or repair the network. If that is impossible, run 'paddock recover'.";
        }
        return apart.isEmpty()
                ? "Check that all disks are mounted. If they are, run 'paddock recover'."
                : "Check the server.N lines. If they are right, run 'paddock recover' to choose one copy.";
    }

    private Set<Integer> voters(Predicate<ServerReport> property) {
        Set<Integer> found = new TreeSet<>(membership.quorum().voters());
        found.removeIf(voter -> !reports.containsKey(voter) || !property.test(reports.get(voter)));
        return found;
    }

    private static void add(List<String> causes, Set<Integer> servers, String ofOne, String ofSeveral) {
        if (!servers.isEmpty()) {
            causes.add(names(servers) + " " + (servers.size() == 1 ? ofOne : ofSeveral));
        }
    }

    private static String names(Set<Integer> servers) {
        return (servers.size() == 1 ? "server " : "servers ")
                + servers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
