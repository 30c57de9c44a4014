package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ModelDriver.Question;
import io.paddock.server.ensemble.admission.ModelServer.Status;
import io.paddock.server.ensemble.admission.ModelServer.Truth;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerRecord.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Checks the five properties of docs/internals/admission.md with knowledge of all disks, and recognises the limits stated there. */
record Oracle(ModelWorld world) {
    /** After one of these, a run may lose writes or wait for an operator. Its service must still not end by itself. */
    enum Limit {
        NONE,
        OLD_COPY_WITHOUT_WITNESS,
        WIPED_WITHOUT_WITNESS,
        BELIEVED_WRONG_LINES,
        ROLLBACK_BY_FORMER_VOTERS,
        ALLOWED_WITH_DEPOSED_LEADER
    }

    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;

        Violation(int property, String message) {
            super("property " + property + ": " + message);
        }
    }

    static void require(boolean holds, int property, String otherwise) {
        if (!holds) {
            throw new Violation(property, otherwise);
        }
    }

    private void requireWithinLimits(boolean holds, int property, String otherwise) {
        require(holds || world.limit != Limit.NONE, property, otherwise);
    }

    private void exceed(Limit limit) {
        world.limit = world.limit == Limit.NONE ? limit : world.limit;
    }

    private ModelLog acknowledged(long clusterId) {
        return world.acknowledged.getOrDefault(clusterId, ModelLog.EMPTY);
    }

    private static int held(ModelServer server, ModelLog writes) {
        return server.stored.condition() == Condition.ABANDONED
                ? 0
                : Math.max(server.log.shared(writes), server.store.shared(writes));
    }

    /** Returns the acknowledged writes that one of their voters still has. */
    private ModelLog surviving(long clusterId) {
        ModelLog writes = acknowledged(clusterId);
        return writes.first(writes.membership().quorum().current().ids().stream()
                .mapToInt(voter -> held(world.server(voter), writes))
                .reduce(0, Math::max));
    }

    void elected(ModelServer leader) {
        Set<Integer> leaders = world.where(
                other -> other.leads && other.term == leader.term && other.clusterId() == leader.clusterId());
        requireWithinLimits(leaders.size() == 1, 1, "two leaders have the same term");
    }

    void committed(ModelServer leader, ModelLog log) {
        long clusterId = Math.max(leader.clusterId(), log.clusterId());
        if (!ClusterId.isNamed(clusterId)) {
            return;
        }
        ModelLog writes = acknowledged(clusterId);
        requireWithinLimits(
                world.acknowledged.isEmpty() || world.acknowledged.containsKey(clusterId),
                1,
                "a second ensemble begins");
        if (log.shared(writes) < Math.min(log.size(), writes.size())) {
            boolean hasRival = !world.where(
                            other -> other.id != leader.id && other.leads && other.serves() && raft().hasQuorum(other))
                    .isEmpty();
            requireWithinLimits(
                    false, 1, hasRival ? "two leaders acknowledge writes" : "an acknowledged write is lost");
        } else if (log.size() > writes.size()) {
            world.acknowledged = ModelWorld.with(world.acknowledged, clusterId, log);
        }
    }

    private ModelRaft raft() {
        return world.raft();
    }

    /** Checks a step whose record is stored, before its action. */
    void stepped(Question question, Step step) {
        ModelServer before = question.server();
        ModelServer after = world.server(before.id);
        List<ModelServer> reached = question.replies().keySet().stream()
                .map(world::server)
                .filter(peer -> peer.status != Status.FOREIGN && peer.state.phase() != Phase.FENCED)
                .toList();
        noteLimits(before, after, reached, step);
        noteFormerVoters(question, step);
        checkDecisions(question, after, reached);
        if (before.serves()
                && before.membership().hasVoter(before.id)
                && question.order().isEmpty()
                && !after.serves()) {
            boolean hasOtherService = question.replies().values().stream()
                    .map(ProbeReply::report)
                    .anyMatch(peer -> peer.isServing() && peer.clusterId() == before.clusterId());
            require(world.limit != Limit.NONE && hasOtherService, 4, "an answer stops a serving voter");
        }
        if (after.serves()) {
            require(after.state.mayCampaign() && after.stored.loss().isEmpty(), 5, "a server serves but does not vote");
        }
        Truth truth = truthOf(world.server(after.id));
        if (truth != after.truth || (after.hasConsent && after.serves())) {
            world.edit(after.id, next -> {
                next.truth = truth;
                next.hasConsent &= !after.serves();
            });
        }
    }

    /** Property 5 follows from property 2, because a server counts as whole from the moment that it serves. */
    private static Truth truthOf(ModelServer server) {
        if (server.serves()
                || (server.truth == Truth.NEW && server.state.phase().isSound())) {
            return Truth.WHOLE;
        }
        boolean hasNoticed = server.truth == Truth.OLD_COPY && server.state.phase() == Phase.WAITING;
        return hasNoticed || server.stored.condition() == Condition.ABANDONED ? Truth.LOST : server.truth;
    }

    private void noteLimits(ModelServer before, ModelServer after, List<ModelServer> reached, Step step) {
        int id = before.id;
        Set<Integer> asked = new TreeSet<>(Set.of(id));
        reached.forEach(peer -> asked.add(peer.id));
        boolean hasWitness = reached.stream()
                .anyMatch(peer -> peer.stored.counters().seenOf(id)
                        > before.stored.counters().announcedTo(peer.id));
        if (after.truth == Truth.OLD_COPY && after.state.phase().takesPart() && !hasWitness) {

            requireWithinLimits(
                    step.membership().quorum().isMetBy(asked)
                            || after.report().membership().quorum().isMetBy(asked)
                            || reached.stream().anyMatch(peer -> peer.leads),
                    1,
                    "an old copy takes part without asking a quorum");
            noteOldCopy(after);
        }
        boolean bootstraps = before.stored.condition() == Condition.NEW
                && before.state.phase() == Phase.ASKING
                && after.stored.condition() == Condition.SOUND;
        if (bootstraps
                && after.truth != Truth.NEW
                && !hasWitness
                && reached.stream().allMatch(peer -> peer.log.isEmpty() && peer.store.isEmpty())) {
            List<RaftMember> lines = after.settings.listed();
            require(
                    Quorum.ofMembers(lines).isMetBy(asked) || 2 * asked.size() > lines.size(),
                    1,
                    "a minority bootstraps");
            exceed(Limit.WIPED_WITHOUT_WITNESS);
        }
        for (ModelServer other : world.servers()) {
            if (other.status == Status.FOREIGN
                    && (other.clusterId() == after.clusterId() || after.state.mayFollow(other.id))) {
                requireWithinLimits(
                        before.log.isEmpty()
                                && before.clusterId() == ClusterId.NONE
                                && reached.stream().allMatch(peer -> peer.clusterId() == ClusterId.NONE),
                        4,
                        "a server joins another ensemble");
                exceed(Limit.BELIEVED_WRONG_LINES);
            }
        }
        if (before.hasConsent
                && after.stored.isLearning()
                && !after.stored.floor().equals(before.stored.floor())
                && reached.stream().anyMatch(peer -> peer.leads && isDeposed(peer))) {
            exceed(Limit.ALLOWED_WITH_DEPOSED_LEADER);
        }
    }

    /** All voters that a server with a record can know of have answered, but the ensemble has others by now. */
    private void noteFormerVoters(Question question, Step step) {
        ModelServer before = question.server();
        Optional<Rollback> rollback = step.state().record().rollback();
        Set<Integer> known = step.membership().quorum().voters();
        if (rollback.isPresent()
                && !rollback.equals(before.stored.rollback())
                && !before.stored.membership().isEmpty()
                && known.stream()
                        .allMatch(voter ->
                                voter == before.id || question.replies().containsKey(voter))
                && !known.containsAll(acknowledged(before.clusterId())
                        .membership()
                        .quorum()
                        .current()
                        .ids())) {
            exceed(Limit.ROLLBACK_BY_FORMER_VOTERS);
        }
    }

    /** The newest of all copies can have no witness. It excuses only the loss of the writes that no server has. */
    private void noteOldCopy(ModelServer copy) {
        ModelLog writes = acknowledged(copy.clusterId());
        if (!writes.isEmpty()
                && world.servers().stream()
                        .allMatch(other -> !other.leads
                                && other.term <= copy.term
                                && other.log.shared(copy.log) == other.log.size()
                                && held(other, writes) <= held(copy, writes))) {
            world.acknowledged =
                    ModelWorld.with(world.acknowledged, copy.clusterId(), writes.first(held(copy, writes)));
            world.edit(copy.id, next -> next.truth = Truth.LOST);
        } else {
            exceed(Limit.OLD_COPY_WITHOUT_WITNESS);
        }
    }

    private boolean isDeposed(ModelServer leader) {
        return world.servers().stream().anyMatch(other -> other.term > leader.term)
                || acknowledged(leader.clusterId()).last().term() > leader.term;
    }

    /** A rollback or a branch excuses only the loss of writes that no voter has, unless an operator has chosen the copy. */
    private void checkDecisions(Question question, ModelServer after, List<ModelServer> reached) {
        ModelServer before = question.server();
        ServerRecord old = before.stored;
        ServerRecord record = after.stored;
        if (record.rollback().isPresent()
                && !record.rollback().equals(old.rollback())
                && ClusterId.isNamed(after.clusterId())) {
            world.acknowledged = ModelWorld.with(world.acknowledged, after.clusterId(), surviving(after.clusterId()));
        }
        if (record.branch().isPresent() && !record.branch().equals(old.branch())) {
            ModelLog writes = surviving(record.branch().get().parent());
            boolean isChosen =
                    question.order().isPresent() || (before.hasConsent && before.settings.has(Option.START_ALONE));
            boolean isRemembered = old.hasStartedAlone()
                    || old.spentAllowances().contains(after.id)
                    || reached.stream()
                            .anyMatch(peer -> peer.stored.spentAllowances().contains(after.id));
            // The operator has added lines to a standalone server. That excuses no loss.
            boolean followsLines = !before.settings.isStandalone()
                    && AdmissionSettings.isStandalone(before.logMembership().servers());
            requireWithinLimits(
                    isChosen
                            || followsLines
                            || before.hasConsent
                            || (before.settings.has(Option.ALLOW_WIPED) && !isRemembered),
                    1,
                    "a branch begins without an operator");
            world.acknowledged = ModelWorld.with(
                    world.acknowledged, record.clusterId(), isChosen ? writes.first(held(after, writes)) : writes);
        }
        if (record.task() == Task.SET_ASIDE_ALL && old.task() != Task.SET_ASIDE_ALL) {
            ModelLog writes = acknowledged(after.clusterId());
            requireWithinLimits(
                    world.servers().stream()
                            .anyMatch(other -> other.id != after.id && held(other, writes) >= held(after, writes)),
                    3,
                    "a server discards the best copy");
        }
    }

    /** Checks the state in which a run without further faults comes to rest. */
    void settled() {
        if (world.limit != Limit.NONE || !world.addresses().areConnected(world.where(ModelServer::isUp))) {
            return;
        }
        if (world.acknowledged.isEmpty()) {
            List<RaftMember> lines = world.server(1).settings.listed();
            Set<Integer> running = world.where(
                    server -> server.isUp() && server.settings.listed().equals(lines));
            Set<Integer> intact = world.where(server -> server.truth == Truth.WHOLE);
            boolean hasLoss = !world.where(server -> server.truth != Truth.NEW && server.truth != Truth.WHOLE)
                    .isEmpty();
            require(
                    !lines.stream().allMatch(line -> running.contains(line.id()))
                            || (hasLoss && !Quorum.ofMembers(lines).isMetBy(intact)),
                    2,
                    "the founders do not bootstrap");
            return;
        }
        long clusterId = Collections.max(world.acknowledged.keySet());
        Set<Integer> serving = world.where(server -> server.serves() && server.clusterId() == clusterId);
        if (serving.isEmpty()) {
            if (!world.addresses().mayHaveHiddenOriginal()) {
                checkOutage(clusterId);
                checkExplained(clusterId);
            }
            return;
        }
        LogMembership members = acknowledged(clusterId).membership();
        world.addresses().checkLogged(members);
        for (ModelServer server : world.servers()) {
            boolean isExcused = ClusterId.differ(server.clusterId(), clusterId)
                    || world.addresses().waitsForVoter(server)
                    || (server.state.phase() == Phase.FENCED && isAheadOfRollback(server));
            require(
                    !server.isUp() || !members.includes(server.id) || server.serves() || isExcused,
                    2,
                    "a member does not join the service");
        }
    }

    /** Otherwise {@code paddock recover} would advise the operator to wait, and reject each order. */
    private void checkExplained(long clusterId) {
        Map<Integer, ServerReport> reports = new TreeMap<>();
        world.where(server -> server.isUp() && !ClusterId.differ(server.clusterId(), clusterId))
                .forEach(id -> reports.put(id, world.server(id).report()));
        require(
                reports.isEmpty()
                        || reports.keySet().stream()
                                .anyMatch(id -> Outlook.now(
                                                reports,
                                                world.server(id).settings.listed())
                                        .isPresent()),
                2,
                "the ensemble waits, but no server names a cause");
    }

    private boolean isAheadOfRollback(ModelServer server) {
        return !server.logMembership().hasVoter(server.id)
                && world.servers().stream()
                        .flatMap(other -> other.stored.rollback().stream())
                        .anyMatch(rollback -> rollback.from().isBefore(server.log.last()));
    }

    /** A limit of the rule: this log may be the beginning of a longer one with more voters. */
    private static boolean isAloneWithoutRecord(ModelServer server) {
        return server.stored.membership().isEmpty()
                && server.settings.has(Option.RECONFIG)
                && server.logMembership().quorum().voters().equals(Set.of(server.id));
    }

    /** A limit of Raft here: a voter whose log has its removal does not campaign, and does not vote for a shorter log. */
    private static boolean isLeaving(ModelServer server, ModelLog writes) {
        return server.log.size() > writes.size() && !server.logMembership().hasVoter(server.id);
    }

    private void checkOutage(long clusterId) {
        ModelLog writes = acknowledged(clusterId);
        List<Quorum> quorums = new ArrayList<>();
        if (writes.clusterId() == clusterId) {
            quorums.add(writes.membership().quorum());
        }
        for (ModelServer server : world.servers()) {
            if (server.clusterId() == clusterId
                    && !server.logMembership().isEmpty()
                    && server.log.shared(writes) == writes.size()) {
                quorums.add(server.logMembership().quorum());
            }
            if (server.clusterId() == clusterId
                    && server.truth != Truth.WHOLE
                    && writes.last().isBefore(server.stored.membership().at())) {
                quorums.add(server.stored.membership().quorum());
            }
        }
        if (quorums.isEmpty()) {
            return;
        }
        Predicate<ModelServer> runs = server ->
                server.isUp() && !ClusterId.differ(server.clusterId(), clusterId) && !isLeaving(server, writes);
        Set<Integer> running = world.where(runs);
        Set<Integer> whole = world.where(runs.and(server -> server.truth == Truth.WHOLE));
        Set<Integer> withLogs = world.where(runs.and(server -> !server.log.isEmpty()
                && server.stored.condition() != Condition.ABANDONED
                && !isAloneWithoutRecord(server)));
        Set<Integer> allowed = world.where(runs.and(server -> server.truth == Truth.WHOLE || server.hasConsent));
        require(
                !quorums.stream().allMatch(quorum -> quorum.isMetBy(whole)),
                2,
                "a quorum with its data does not serve");
        if (quorums.stream().allMatch(quorum -> running.containsAll(quorum.voters()))) {
            require(
                    !quorums.stream().allMatch(quorum -> withLogs.containsAll(quorum.voters())),
                    2,
                    "all voters have logs, but do not serve");
            require(
                    !quorums.stream().allMatch(quorum -> allowed.containsAll(quorum.voters())),
                    2,
                    "the loss is allowed, but nobody serves");
            require(
                    !quorums.stream().allMatch(quorum -> !quorum.isChanging() && quorum.meetsEveryQuorum(whole)),
                    2,
                    "no write is lost, but nobody serves");
        }
    }
}
