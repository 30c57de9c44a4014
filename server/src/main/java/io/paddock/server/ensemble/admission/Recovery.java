package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerRecord.Task;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what replaces the promises that a server has lost. Each result is its next record. */
record Recovery(ServerRecord record, LocalFacts facts, Survey survey) {
    /** The seconds of 12 days. A zxid has room for 2,000 times as many terms. */
    static final long EXTRA_TERMS = 1 << 20;

    /** Returns the record with which the server takes part again, or nothing while it must wait. */
    Optional<ServerRecord> decide() {
        if (!survey.isComplete() || survey.own().copy() == Copy.UNREAD_LOG) {
            return Optional.empty();
        }
        return fromBranch().or(this::fromWitnesses).or(this::fromBestCopy);
    }

    /** Nothing was promised under a new cluster ID before its first leader. */
    private Optional<ServerRecord> fromBranch() {
        return sourcesOfBranch().stream()
                .filter(this::hasHadNoLeader)
                .findFirst()
                .flatMap(source -> survey.report(source).branch())
                .map(branch -> learner(branch.term(), branch.floor()));
    }

    /** A source that has campaigned may have lost its first entry in a crash, while others went on from it. */
    private boolean hasHadNoLeader(int source) {
        Branch branch = survey.report(source).branch().orElseThrow();
        return survey.report(source).term() <= Math.max(1, branch.term())
                || (absentVoters().isEmpty()
                        && survey.reports().allMatch(report -> report.last().isBefore(branch.floor())));
    }

    private Set<Integer> sourcesOfBranch() {
        return survey.peersWhere(reply -> reply.report().isSourceOfBranch() && !reply.isRolledBack());
    }

    /**
     * Loses nothing. Witnesses that meet every quorum know each term and each committed entry. A leader may still count
     * an old acknowledgement, so it must be among them, which is certain if it answers or if all voters do.
     */
    private Optional<ServerRecord> fromWitnesses() {
        Optional<ServerReport> leader = survey.leader().map(survey::report);
        if (leader.isPresent() && (hasWitnesses() || isLossAllowed())) {
            return Optional.of(learner(leader.get().term(), leader.get().last()));
        }
        if (hasWitnesses() && absentVoters().isEmpty() && (!mayHideCutEntries() || isLossAllowed())) {
            return Optional.of(
                    learner(survey.term(), survey.report(bestOf(withLogs())).last()));
        }
        return Optional.empty();
    }

    /** Whether a log that is unreadable or not mounted may have the last copy of entries that others have cut. */
    private boolean mayHideCutEntries() {
        IntPredicate isCut = voter -> survey.report(voter).hasCutLog();
        IntPredicate isHidden = voter -> survey.report(voter).phase() == Phase.WAITING
                && !survey.report(voter).hasLog();
        return voters().stream().anyMatch(isCut::test)
                && voters().stream().anyMatch(isHidden::test)
                && survey.membership().quorum().isMetWhere(isCut.or(isHidden));
    }

    private boolean hasWitnesses() {
        Set<Integer> witnesses = survey.witnesses();
        return !witnesses.isEmpty() && survey.membership().quorum().meetsEveryOldAndNewQuorum(witnesses);
    }

    /** May lose writes. No better copy can appear if all voters have logs; an empty disk may only be unmounted. */
    private Optional<ServerRecord> fromBestCopy() {
        Set<Integer> voters = new TreeSet<>(voters());
        Optional<Rollback> begun = begunRollback();
        // A removed server looks like a voter again once it is fenced, if only its own log has the removal.
        begun.ifPresent(rollback -> voters.removeIf(voter -> survey.isFencedBy(rollback, voter)));
        if (!voters.contains(survey.self())
                || !absent(voters).isEmpty()
                || (!absentListedVoters().isEmpty() && begun.isEmpty())
                || survey.reports().anyMatch(ServerReport::leads)) {
            return Optional.empty();
        }
        boolean allHaveLogs =
                voters.stream().allMatch(voter -> survey.report(voter).hasLog());
        if (!isLossAllowed() && (!allHaveLogs || facts.settings().isStandalone() || mayHaveGrown())) {
            return Optional.empty();
        }
        int best = bestToLead(voters);
        LogPosition last = survey.report(best).last();
        if (survey.report(best).hasLog()) {
            Rollback rollback = new Rollback(last, facts.nowMs());
            return Optional.of(
                    learner(lastSkippedTerm(rollback), last).edited(draft -> draft.rollback = Optional.of(rollback)));
        }
        return best == survey.self() ? Optional.of(source(survey.membership().asOneList(), last)) : Optional.empty();
    }

    /** Returns the voter with the best copy, or the next if nobody can lead with it and a rollback would fence it. */
    private int bestToLead(Set<Integer> voters) {
        int best = bestOf(voters);
        Set<Integer> others = new TreeSet<>(voters);
        others.removeIf(voter -> !survey.report(voter).hasLog() || isUnelectable(voter));
        if (!isUnelectable(best) || others.isEmpty()) {
            return best;
        }
        Rollback toNext = new Rollback(survey.report(bestOf(others)).last(), facts.nowMs());
        return toNext.hasLost(survey.report(best).last()) ? bestOf(others) : best;
    }

    /** Whether no voter of this server's log has that log. Only a sound server reports the members of its own log. */
    private boolean isUnelectable(int server) {
        ServerReport report = survey.report(server);
        if (!report.phase().isSound() || !report.isChosenCopyWithoutVote(server)) {
            return false;
        }
        Set<Integer> voters = new TreeSet<>(report.membership().quorum().voters());
        voters.removeIf(voter -> survey.isFencedBy(report.rollback().orElseThrow(), voter));
        return absent(voters).isEmpty()
                && voters.stream().allMatch(voter -> survey.report(voter).last().isBefore(report.last()));
    }

    /** Returns the rollback to the best copy, if a voter has decided on it. It may have fenced a server that this one awaits. */
    private Optional<Rollback> begunRollback() {
        Set<Integer> answering = new TreeSet<>(voters());
        answering.removeAll(absentVoters());
        return answering.stream()
                .flatMap(voter -> survey.report(voter).rollback().stream())
                .filter(rollback -> Stream.of(bestOf(answering), bestToLead(answering))
                        .anyMatch(best ->
                                rollback.from().equals(survey.report(best).last())))
                .findFirst();
    }

    /** An earlier rollback to the same copies has left no trace on them, so only the clock avoids its terms. */
    private long lastSkippedTerm(Rollback rollback) {
        long extra = begunRollback().isPresent()
                ? 0
                : Math.floorMod(TimeUnit.MILLISECONDS.toSeconds(rollback.atMs()), EXTRA_TERMS);
        return Math.max(survey.term(), rollback.term() + extra);
    }

    /** A single voter without its record may be a learner that has replayed only the start of the ensemble. */
    private boolean mayHaveGrown() {
        return voters().size() == 1
                && record.membership().isEmpty()
                && facts.settings().has(Option.RECONFIG);
    }

    private Set<Integer> voters() {
        return survey.membership().quorum().voters();
    }

    /** Returns the voters that could be elected with their copies. */
    private Set<Integer> withLogs() {
        Set<Integer> found = new TreeSet<>(voters());
        found.removeIf(
                voter -> !survey.report(voter).hasLog() && !survey.witnesses().contains(voter));
        return found;
    }

    /** Of equal copies, returns the one with the lowest id. */
    private int bestOf(Set<Integer> servers) {
        return Collections.max(
                servers,
                Comparator.comparing(survey::report, ServerReport.BY_COPY).thenComparingInt(id -> -id));
    }

    private Set<Integer> absentVoters() {
        return absent(voters());
    }

    /** If the records are lost, the logs may be those of learners, whose memberships are long past. */
    private Set<Integer> absentListedVoters() {
        boolean isVouchedFor = !record.membership().isEmpty() || isLossAllowed();
        Set<Integer> absent = absent(RaftMember.voters(facts.settings().listed()));
        absent.removeIf(voter -> isVouchedFor || survey.isFencedBehind(voter));
        return absent;
    }

    private Set<Integer> absent(Set<Integer> servers) {
        Set<Integer> absent = new TreeSet<>(servers);
        absent.remove(survey.self());
        absent.removeAll(survey.peersWhere(reply ->
                reply.report().phase() != Phase.ASKING && reply.report().copy() != Copy.UNREAD_LOG));
        return absent;
    }

    /** The setting counts until the server has served with it. Peers remember that, because this disk may be empty. */
    boolean isLossAllowed() {
        return facts.settings().has(Option.ALLOW_WIPED)
                && !record.spentAllowances().contains(survey.self())
                && survey.peersWhere(ProbeReply::isAllowanceSpent).isEmpty();
    }

    /** Returns the peers that get the vote of a learner whatever its floor: the sources of a branch. */
    Set<Integer> sponsors() {
        Set<Integer> sources = sourcesOfBranch();
        sources.removeIf(
                source -> survey.report(source).branch().orElseThrow().floor().isBefore(record.floor()));
        return sources;
    }

    /**
     * Returns the servers that have every committed entry which a cut in this term may have removed: those with an entry of
     * a later leader, and those with the newest log if all voters answer.
     */
    Set<Integer> electableAfterCut(long term) {
        LogPosition best = survey.peersWhere(reply -> reply.report().hasLog()).stream()
                .filter(voters()::contains)
                .map(voter -> survey.report(voter).last())
                .max(Comparator.naturalOrder())
                .orElse(LogPosition.START);
        boolean isBestKnown =
                survey.isComplete() && ((absentVoters().isEmpty() && !mayHideCutEntries()) || isLossAllowed());
        Predicate<LogPosition> isEnough = last -> last.term() > term || (isBestKnown && !last.isBefore(best));
        Set<Integer> electable =
                survey.peersWhere(reply -> isEnough.test(reply.report().last()));
        if (isEnough.test(survey.own().last())) {
            electable.add(AdmissionState.SELF);
        }
        return electable;
    }

    private ServerRecord learner(long term, LogPosition floor) {
        boolean keepsFiles = survey.own().hasLog() || record.condition() == Condition.NEW;
        return sound(term).edited(draft -> {
            draft.clusterId = ClusterId.isNamed(survey.clusterId()) ? survey.clusterId() : record.clusterId();
            draft.floor = floor;
            draft.membership = survey.known();
            if (!keepsFiles) {
                draft.log = LogContent.NONE;
                draft.task = Task.SET_ASIDE_ALL;
            }
        });
    }

    /** Returns the record of a server from whose copy these members continue, under a new cluster ID. */
    ServerRecord source(List<RaftMember> members, LogPosition accepted) {
        return sound(survey.term()).edited(draft -> {
            draft.clusterId = ClusterId.after(survey.clusterId(), facts.random());
            draft.branch = Optional.of(new Branch(survey.clusterId(), accepted, draft.termMin));
            draft.rollback = Optional.empty();
            draft.floor = LogPosition.START;
            draft.membership = LogMembership.of(members, survey.own().last());
            draft.log = survey.own().hasLog() ? LogContent.ENTRIES : LogContent.NONE;
            draft.task = survey.own().hasLog() ? Task.FORCE_MEMBERSHIP : Task.SET_ASIDE_LOG;
        });
    }

    private ServerRecord sound(long term) {
        return record.with(Condition.SOUND, "").edited(draft -> {
            draft.counters = record.counters().above(survey.highestSeen());
            draft.termMin = Math.max(record.termMin(), term);
        });
    }

    /** Returns the record of a server that gives up its copy for that of this cluster. Its files stay for now. */
    ServerRecord abandonedFor(long clusterId, String reason) {
        return ServerRecord.EMPTY.with(Condition.ABANDONED, reason).edited(draft -> {
            draft.clusterId = ClusterId.isNamed(clusterId) ? clusterId : ClusterId.NONE;
            draft.counters =
                    record.counters().forgetting(record.counters().seen().keySet());
            draft.spentAllowances = record.spentAllowances();
            draft.hasStartedAlone = record.hasStartedAlone();
        });
    }

    /** Returns what the server waits for. */
    String obstacle() {
        Set<Integer> missing = absentVoters();
        missing.addAll(absentListedVoters());
        Set<Integer> lost = new TreeSet<>(voters());
        lost.removeIf(voter -> voter == survey.self()
                || missing.contains(voter)
                || survey.witnesses().contains(voter));
        List<String> causes = new ArrayList<>();
        if (hasWitnesses()) {
            return "they have not elected one yet";
        }
        if (!missing.isEmpty()) {
            causes.add("servers " + missing + " are not taking part");
        }
        if (!lost.isEmpty()) {
            causes.add("servers " + lost + " have lost their data too");
        }
        if (voters().size() > 1 && survey.membership().quorum().isMetBy(Set.of(survey.self()))) {
            causes.add(
                    "its weight makes it a quorum alone, so only this server may have had the last writes; paddock.allowWipedServer=true accepts their loss");
        }
        if (causes.isEmpty()) {
            causes.add("it knows no other voter");
        }
        if (facts.settings().has(Option.ALLOW_WIPED) && !isLossAllowed()) {
            causes.add("paddock.allowWipedServer is used up, because this server has served with it");
        }
        return String.join(", and ", causes);
    }
}
