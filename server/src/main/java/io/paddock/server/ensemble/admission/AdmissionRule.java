package io.paddock.server.ensemble.admission;

import io.paddock.quorum.Vote;
import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftView;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerRecord.Task;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import io.paddock.server.ensemble.admission.Step.Action;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The pure function that decides how a server takes part in its ensemble. docs/internals/admission.md is its specification. An
 * instance lives for one step.
 */
public final class AdmissionRule {
    /** The notice of a step that has not used its order. The next step must get it again. */
    static final String ORDER_WAITS = "the recovery order waits for the answers of the other servers";

    private static final String RECOVER = "run 'paddock recover' (docs/recover/servers.md)";

    private static final String FENCED =
            ". Keep a copy of this server's data, which may have writes that the others lack."
                    + " Remove this server's data except myid and start it again, or " + RECOVER
                    + ": it then fetches the state of the other servers";

    private final AdmissionState before;
    private final LocalFacts facts;
    private final AdmissionSettings settings;
    private final Map<Integer, ProbeReply> replies;
    private final Set<Integer> unreachable;
    private final Survey survey;
    private final ServerReport own;
    private ServerRecord record;
    private long bootstrapAtMs;

    private AdmissionRule(
            AdmissionState before, LocalFacts facts, Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {
        this.before = before;
        this.facts = facts;
        this.replies = replies;
        this.unreachable = unreachable;
        settings = facts.settings();
        own = ServerReport.of(before, facts);
        survey = new Survey(settings, own, replies, unreachable);
        record = before.record();
    }

    /**
     * Returns the next step. A step that changes the state may make another one possible with the same answers.
     *
     * @param replies the latest answer of each peer, to a probe from this start
     * @param unreachable the peers whose latest probe has failed
     */
    public static Step next(
            AdmissionState state, LocalFacts facts, Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {
        return new AdmissionRule(state, facts, replies, unreachable).step();
    }

    private Step step() {
        boolean isSource =
                facts.order().filter(order -> order.source() == settings.self()).isPresent();
        if (isSource && !before.runsRaft() && !survey.isComplete()) {
            return apart(before.phase(), Action.WAIT, ORDER_WAITS);
        }
        Optional<ServerRecord> ordered = facts.order().flatMap(this::obey).or(this::followBranch);
        if (ordered.isPresent()) {
            return beginAgain(ordered.get());
        }
        if (record.condition() == Condition.FENCED) {
            return apart(Phase.FENCED, before.runsRaft() ? Action.FENCE : Action.REFUSE, record.reason() + FENCED);
        }
        noteAllowances();
        Optional<String> contradiction = new Disputes(record, survey).contradiction();
        if (contradiction.isPresent()) {
            record = record.with(Condition.FENCED, contradiction.get());
            return apart(Phase.FENCED, Action.FENCE, record.reason() + FENCED);
        }
        noteLoss();
        if (record.condition() == Condition.NEW) {
            return asNewServer();
        }
        return record.condition() == Condition.SOUND && !isLogMissing(record, facts) ? asSoundServer() : recover();
    }

    /** The record does not keep this loss, so that it ends when the disk is mounted again. */
    static boolean isLogMissing(ServerRecord record, LocalFacts facts) {
        return facts.raft().isEmpty() && facts.disk().log().compareTo(record.log()) < 0;
    }

    private Recovery recovery() {
        return new Recovery(record, facts, survey);
    }

    private Optional<ServerRecord> obey(RecoveryOrder order) {
        if (order.source() != settings.self()) {
            return Optional.of(recovery()
                    .abandonedFor(order.clusterId(), "an operator has chosen the copy of server " + order.source()));
        }
        boolean isAsSeen = !own.isServing()
                && (record.condition() == Condition.FENCED
                        || survey.peers().keySet().stream().allMatch(peer -> isCoveredBy(order, peer)))
                && record.condition() != Condition.ABANDONED
                && record.task() == Task.NONE
                && (order.clusterId() == own.clusterId() || !ClusterId.isNamed(record.clusterId()));
        return isAsSeen ? Optional.of(recovery().source(order.members(), order.accepted())) : Optional.empty();
    }

    /** An order for a stopped server can be old. It does not cover voters that have returned, or have served since. */
    private boolean isCoveredBy(RecoveryOrder order, int peer) {
        ServerReport report = survey.report(peer);
        boolean isLeftOut =
                !settings.isStandalone() && order.members().stream().noneMatch(member -> member.id() == peer);
        boolean hasChanged = isLeftOut || order.accepted().isBefore(report.last());
        return !report.isServing()
                && !(hasChanged && report.hasLog() && survey.membership().hasVoter(peer));
    }

    /** The operator's decision covers the members of a branch, with the copies that they had then. */
    private Optional<ServerRecord> followBranch() {
        if (own.isServing() || own.copy() == Copy.UNREAD_LOG) {
            return Optional.empty();
        }
        for (Map.Entry<Integer, ProbeReply> reply : new TreeMap<>(replies).entrySet()) {
            ServerReport source = reply.getValue().report();
            boolean isCovered = source.branch()
                    .filter(branch -> branch.parent() == own.clusterId() && own.clusterId() != ClusterId.NONE)
                    .filter(branch -> !branch.accepted().isBefore(own.last()))
                    .isPresent();
            if (isCovered && source.membership().includes(settings.self())) {
                return Optional.of(recovery()
                        .abandonedFor(
                                source.clusterId(), "an operator has chosen the copy of server " + reply.getKey()));
            }
        }
        return Optional.empty();
    }

    private void noteAllowances() {
        Set<Integer> spent = new TreeSet<>(record.spentAllowances());
        Stream.concat(Stream.of(settings.self()), survey.peers().keySet().stream())
                .forEach(server -> {
                    if (!survey.report(server).allowsWiped()) {
                        spent.remove(server);
                    } else if (survey.report(server).hasServed()) {
                        spent.add(server);
                    }
                });
        record = record.edited(draft -> draft.spentAllowances = spent);
    }

    private void noteLoss() {
        Optional<Integer> accuser = new Disputes(record, survey).witnessOfLoss();
        if (record.condition() == Condition.NEW && own.hasLog()) {
            record = record.with(Condition.OUTDATED, "it has a log but no identity file");
        } else if (record.condition() == Condition.NEW && accuser.isPresent()) {
            record = record.with(Condition.OUTDATED, "server " + accuser.get() + " has seen it in the ensemble before");
        } else if (record.condition() == Condition.SOUND && accuser.isPresent()) {
            // Wiped servers may have bootstrapped again. Their first entries then only look like those of the ensemble.
            boolean isApart = own.clusterId() == ClusterId.NONE && ClusterId.isFromTheStart(survey.clusterId());
            String reason = "server " + accuser.get() + " has seen a later start of it than its identity file records";
            record = isApart
                    ? recovery().abandonedFor(survey.clusterId(), reason)
                    : record.with(Condition.OUTDATED, reason);
        }
    }

    private Step asNewServer() {
        Bootstrap bootstrap = new Bootstrap(settings, survey);
        if (!settings.has(Option.MIGRATED)) {
            if (bootstrap.isTooLate()
                    || !record.membership().isEmpty()
                    || (bootstrap.isBlockedByLoss() && recovery().isLossAllowed())) {
                return recover();
            }
            if (!survey.isComplete()
                    || !bootstrap.hasQuorum()
                    || bootstrap.obstacle().isPresent()) {
                return apart(Phase.ASKING, Action.WAIT, bootstrap.obstacle().orElse(""));
            }
            bootstrapAtMs = before.bootstrapAtMs() == 0 ? facts.nowMs() + Bootstrap.WAIT_MS : before.bootstrapAtMs();
            if (!bootstrap.isUnanimous() && facts.nowMs() < bootstrapAtMs) {
                return apart(Phase.ASKING, Action.WAIT, "");
            }
        }
        bootstrapAtMs = 0;
        return beginAgain(record.with(Condition.SOUND, "")
                .edited(draft -> draft.membership = LogMembership.of(settings.listed(), LogPosition.START)));
    }

    private Step recover() {
        if (before.phase() != Phase.WAITING
                || record.condition() != before.record().condition()) {
            return withRememberedMembership(before.phase().takesPart() ? Action.RESTART : idle(), "");
        }
        Optional<ServerRecord> decided = recovery().decide();
        if (decided.isPresent()) {
            return beginAgain(decided.get());
        }
        if (settings.isStandalone() && survey.isComplete() && own.copy() != Copy.UNREAD_LOG) {
            boolean hadOthers = survey.known().servers().size() > 1;
            return hadOthers ? leaveEnsemble() : refuse(lostWithoutPeers());
        }
        return withRememberedMembership(idle(), recovery().obstacle());
    }

    /** Raft runs behind its guard if the log is usable, because only Raft knows where that log ends. */
    private Action idle() {
        boolean hasLog = own.hasLog() && record.condition() != Condition.ABANDONED;
        if (hasLog) {
            return Action.RUN;
        }
        return before.runsRaft() ? Action.RESTART : Action.WAIT;
    }

    /** Peers that have shown a newer membership may be gone at the next step. A server without an ID may err about them. */
    private Step withRememberedMembership(Action action, String notice) {
        if (ClusterId.isNamed(record.clusterId())
                && record.condition() != Condition.ABANDONED
                && !survey.known().isSameAs(record.membership())) {
            record = record.edited(draft -> draft.membership = survey.known());
        }
        return apart(Phase.WAITING, action, notice);
    }

    private String lostWithoutPeers() {
        return "server " + settings.self() + " has lost its data: " + lossOf(record)
                + ". First check that dataDir and dataLogDir in zoo.cfg name the directories of its last start, and"
                + " that their disks are mounted. If the data is gone, no other server can supply it: put the data"
                + " back, or " + RECOVER + ", or start the server once with paddock.allowWipedServer=true";
    }

    /** Returns the evidence against a server in the phase WAITING that is not new. */
    static String lossOf(ServerRecord record) {
        return record.condition() == Condition.SOUND
                ? "its log is missing, although its identity file records that it had one"
                : record.reason();
    }

    private Step asSoundServer() {
        if (facts.raft().isEmpty()) {
            return guarded(Phase.ASKING);
        }
        if (record.task() != Task.NONE) {
            record = record.edited(draft -> draft.task = Task.NONE);
            return guarded(Phase.ASKING);
        }
        noteLog(facts.raft().get());
        if (!before.phase().takesPart()) {
            if (!survey.isComplete()) {
                return guarded(Phase.ASKING);
            }
            Optional<Step> reshaped = reshape();
            if (reshaped.isPresent() || !isConfirmed()) {
                return reshaped.orElseGet(() -> guarded(Phase.ASKING));
            }
        }
        return record.isLearning() ? learn() : guarded(isOutside() ? Phase.OUTSIDE : Phase.MEMBER);
    }

    private void noteLog(RaftView raft) {
        record = record.edited(draft -> {
            if (draft.log != LogContent.ENTRIES) {
                boolean isOnDisk = facts.disk().log() == LogContent.ENTRIES
                        || facts.disk().store().isBefore(raft.flushed());
                draft.log = isOnDisk ? facts.log() : LogContent.VOTE;
            }
            if (!raft.flushed().isBefore(draft.floor)) {
                draft.floor = LogPosition.START;
            }
            if (!own.membership().isSameAs(draft.membership)) {
                draft.membership = own.membership();
            }
            if (ClusterId.isNamed(own.clusterId()) || mayAdoptClusterId()) {
                draft.clusterId = survey.clusterId();
            }
            // The founders of a migration have the ID in their stores from the start.
            boolean hasIdOfPeer = ClusterId.isNamed(draft.clusterId) && !ClusterId.isNamed(facts.storeClusterId());
            if (hasIdOfPeer && !own.hasLog() && draft.floor.equals(LogPosition.START)) {
                // Others have bootstrapped first, perhaps with other lines. This founder must not do so again.
                draft.floor = new LogPosition(raft.last().term(), raft.last().index() + 1);
            }
        });
    }

    /** Data with transactions gets its ID only through the log. */
    private boolean mayAdoptClusterId() {
        Set<Integer> named =
                survey.peersWhere(reply -> ClusterId.isNamed(reply.report().clusterId()));
        return own.clusterId() == ClusterId.NONE
                && !named.isEmpty()
                && (survey.isComplete() || !Collections.disjoint(named, before.trusted()));
    }

    /** Handles a configuration that has changed from standalone to an ensemble, or back. */
    private Optional<Step> reshape() {
        List<RaftMember> servers = own.membership().servers();
        if (settings.isStandalone()
                && own.hasLog()
                && servers.stream().anyMatch(server -> server.id() != settings.self())) {
            return Optional.of(leaveEnsemble());
        }
        if (settings.isStandalone()
                || record.isLearning()
                || !own.hasLog()
                || !AdmissionSettings.isStandalone(servers)) {
            return Optional.empty();
        }
        return Optional.of(grow());
    }

    /** Other listed servers may have been standalone too, so this one must not begin as their only voter. */
    private Step grow() {
        Set<Integer> founders = new TreeSet<>(replies.keySet());
        founders.removeIf(peer -> {
            ServerReport report = replies.get(peer).report();
            // The source of a branch without a leader is another former standalone server, and has formed nothing.
            return !report.hasLog()
                    || report.isSourceOfBranch()
                    || !report.membership().includes(settings.self());
        });
        Quorum listed = Quorum.ofMembers(settings.listed());
        if (!founders.isEmpty() && listed.meetsEveryQuorum(founders)) {
            return refuse("this server has data, but the other servers have formed an ensemble without it:"
                    + " compare the copies before you remove one; " + RECOVER);
        }
        if (!listed.voters().contains(settings.self())) {
            return refuse("this server has the data of a standalone server, but is an observer, which cannot lead the"
                    + " others. Make it a participant in the server.N lines of all servers until they have its data");
        }
        // A branch needs a quorum, and each empty server joins only one.
        return settings.listed().size() > 1
                ? beginAgain(recovery().source(settings.listed(), LogPosition.START))
                : continueAlone();
    }

    private Step continueAlone() {
        // Groups come with a membership change, which checks the format.
        List<RaftMember> itself = List.of(settings.listed().get(0).withVote(Vote.PLAIN));
        return beginAgain(record.edited(draft -> {
            draft.membership = LogMembership.of(itself, own.last());
            draft.task = Task.FORCE_MEMBERSHIP;
        }));
    }

    /** Only the source can be the first leader of a branch, and it must begin a term for that. */
    private boolean isOnlyCopyOfBranch() {
        return own.isSourceOfBranch()
                && own.term() <= own.branch().orElseThrow().term()
                && survey.reports().noneMatch(ServerReport::hasLog);
    }

    private Step leaveEnsemble() {
        if (isOnlyCopyOfBranch()) {
            // It keeps the cluster ID, so empty servers that have taken that ID follow its next branch.
            return continueAlone();
        }
        String problem = "the data belongs to the ensemble of servers "
                + RaftMember.roster(survey.known().servers())
                + ", but the configuration lists no other servers: add their server.N lines. ";
        Set<Integer> running = survey.witnesses();
        if (!settings.has(Option.START_ALONE)) {
            return refuse(
                    problem + "If they are lost permanently, set paddock.startAlone=true to run this server alone");
        }
        if (survey.membership().quorum().isMetBy(running)) {
            return refuse(problem + "paddock.startAlone would split the ensemble, because servers " + running + " run");
        }
        if (record.hasStartedAlone() || own.copy() == Copy.NONE) {
            return refuse(problem + "paddock.startAlone works only once, and only with data. If the other servers are"
                    + " lost permanently, " + RECOVER);
        }
        return beginAgain(
                recovery().source(settings.listed(), LogPosition.START).edited(draft -> draft.hasStartedAlone = true));
    }

    /** Raft can need either quorum: the own log may be outdated, and the newest membership may never be committed.
     * A wiped peer has nothing to object, and records this start when it has the cluster ID. */
    private boolean isConfirmed() {
        Set<Integer> confirming = survey.peersWhere(reply -> reply.hasConfirmed()
                || (reply.report().phase() == Phase.WAITING && reply.report().clusterId() == ClusterId.NONE));
        boolean isLeaderEnough =
                !survey.membership().hasVoter(settings.self()) || recovery().isLossAllowed();
        if (isLeaderEnough && survey.leader().filter(confirming::contains).isPresent()) {
            return true;
        }
        if (mayHaveRival(confirming)) {
            return false;
        }
        confirming.add(settings.self());
        Quorum ofOwnLog =
                own.hasLog() || record.isLearning() ? own.membership().quorum() : Quorum.ofMembers(settings.listed());
        return survey.membership().quorum().isMetBy(confirming) || ofOwnLog.isMetBy(confirming);
    }

    /** Any voter that has not confirmed a copy could count the original, in a quorum with voters that have. */
    private boolean mayHaveRival(Set<Integer> confirming) {
        return mayBeCopy()
                && survey.membership().quorum().voters().stream()
                        .anyMatch(voter -> voter != settings.self() && !confirming.contains(voter));
    }

    private boolean mayBeCopy() {
        return facts.hasMoved()
                && !survey.membership().quorum().isMetBy(Set.of(settings.self()))
                && !recovery().isLossAllowed();
    }

    /** The floor can become unreachable with the server that had it. The rule that set it holds at any later time too. */
    private Step learn() {
        Optional<ServerRecord> lower =
                recovery().decide().filter(next -> next.floor().isBefore(record.floor()));
        if (lower.isPresent()
                && lower.get().rollback().equals(record.rollback())
                && lower.get().branch().equals(record.branch())) {
            record = record.edited(draft -> draft.floor = lower.get().floor());
        } else if (lower.isPresent()) {
            return beginAgain(lower.get());
        }
        return guarded(Phase.LEARNING);
    }

    /** A server that was down at its removal learns of it from the leader. Other logs may have a change that fails. */
    private boolean isOutside() {
        LogMembership ofLeader = survey.leader()
                .map(leader -> survey.report(leader).membership())
                .orElse(LogMembership.NONE);
        LogMembership newest =
                facts.isCurrent() ? own.membership() : own.membership().orNewer(ofLeader);
        return !newest.isEmpty() && !newest.includes(settings.self());
    }

    /** Returns a step of a sound server, which announces its start and chooses whom it trusts. */
    private Step guarded(Phase phase) {
        Disputes disputes = new Disputes(record, survey);
        RollbackCounters counters = record.counters().forgetting(disputes.harmless());
        Set<Integer> accusers = disputes.accusers();
        Set<Integer> trusted = new TreeSet<>(before.trusted());
        trusted.removeAll(replies.keySet());
        if (!own.isServing()) {
            trusted.removeAll(unreachable);
        }
        Set<Integer> announceTo = new TreeSet<>();
        for (int peer : survey.peers().keySet()) {
            ProbeReply reply = survey.peers().get(peer);
            if (accusers.contains(peer) || !isIdentified(reply)) {
                continue;
            }
            counters = counters.announcingTo(peer);
            if (!reply.hasConfirmed()) {
                announceTo.add(peer);
            } else if (!reply.isRolledBack()
                    && !disputes.isServiceInDoubt(reply.report())
                    && !disputes.mayRollBackFurther(reply.report())) {
                trusted.add(peer);
            }
        }
        Set<Integer> sponsors = phase == Phase.LEARNING ? recovery().sponsors() : Set.of();
        Optional<Set<Integer>> electable = termInDoubt().map(recovery()::electableAfterCut);
        AdmissionState state = new AdmissionState(
                record.with(counters), phase, trusted, aware(accusers), sponsors, electable, true, own.hasServed(), 0);
        return new Step(
                state,
                Action.RUN,
                announceTo,
                survey.membership(),
                survey.foreign().keySet(),
                "");
    }

    /**
     * Returns the peers that may get entries. An old copy of this server could lead the same term again, and only the number
     * of this start would tell them that their entries differ.
     */
    private Set<Integer> aware(Set<Integer> accusers) {
        Set<Integer> peers = new TreeSet<>(before.aware());
        // A peer that answers without the confirmation has lost it with its data.
        peers.removeAll(survey.peers().keySet());
        Set<Integer> confirming = survey.peersWhere(ProbeReply::hasConfirmed);
        // An accuser that was paused still trusts this server. It weighs its evidence only once it misses a leader.
        confirming.removeAll(accusers);
        peers.addAll(confirming);
        return peers;
    }

    /**
     * Returns the last term whose committed entries this log may lack. A copy is like a cut log until it has caught up: a
     * paused leader can still flush and commit the entries that it has sent.
     */
    private Optional<Long> termInDoubt() {
        boolean hasCaughtUp = own.hasServed() || facts.isCurrent();
        return mayBeCopy() && !hasCaughtUp && survey.membership().hasVoter(settings.self())
                ? Optional.of(own.term())
                : facts.raft().map(RaftView::cutTerm).filter(term -> term > 0);
    }

    /** A server without an ID may still bootstrap another ensemble, and must not take this one's numbers there. */
    private boolean isIdentified(ProbeReply reply) {
        long id = reply.report().clusterId();
        if (ClusterId.isNamed(id)) {
            return id == record.clusterId() || id == own.clusterId() || own.clusterId() == ClusterId.UNNAMED;
        }
        return id == ClusterId.UNNAMED || !ClusterId.isNamed(survey.clusterId()) || reply.hasConfirmed();
    }

    /** Raft reads the term, the task and the incarnation only when it starts. */
    private Step beginAgain(ServerRecord changed) {
        record = changed;
        return apart(Phase.ASKING, before.runsRaft() ? Action.RESTART : Action.WAIT, "");
    }

    private Step refuse(String reason) {
        return apart(Phase.ASKING, Action.REFUSE, reason);
    }

    /** Returns a step in which the server trusts no peer. */
    private Step apart(Phase phase, Action action, String notice) {
        boolean runsRaft = before.runsRaft() || action == Action.RUN;
        AdmissionState state = new AdmissionState(
                record, phase, Set.of(), before.aware(), Set.of(), Optional.empty(), runsRaft, false, bootstrapAtMs);
        return new Step(
                state, action, Set.of(), survey.membership(), survey.foreign().keySet(), notice);
    }
}
