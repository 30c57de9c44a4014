package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ModelServer.Status;
import io.paddock.server.ensemble.admission.ModelWorld.Sabotage;
import io.paddock.server.ensemble.admission.ServerRecord.Task;
import io.paddock.server.ensemble.admission.Step.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs the real {@link AdmissionRule} for one server of the model, as {@code Admission} and {@code Contacts} do.
 *
 * @param crashPoint called after each effect on a disk
 */
record ModelDriver(ModelWorld world, int id, Runnable crashPoint) {
    private static final int STEPS_MAX = 30;
    private static final int STARTS_MAX = 30;

    /** The arguments of one step. */
    record Question(
            ModelServer server,
            Map<Integer, ProbeReply> replies,
            Set<Integer> unreachable,
            Optional<RecoveryOrder> order,
            long nowMs) {
        Step answer(Interner interner) {
            Step step = AdmissionRule.next(server.state, server.facts(order, nowMs), replies, unreachable);
            AdmissionState state =
                    interner.of(step.state().with(interner.of(step.state().record())));
            return interner.of(new Step(state, step.action(), step.announceTo(), step.membership(), Set.of(), ""));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Question that
                    && Objects.equals(server, that.server)
                    && replies.equals(that.replies)
                    && unreachable.equals(that.unreachable)
                    && order.equals(that.order)
                    && nowMs == that.nowMs;
        }

        /** Relies on interned reports, for speed. */
        @Override
        public int hashCode() {
            int hash = server.hashCode() + unreachable.hashCode();
            for (ProbeReply reply : replies.values()) {
                hash = 31 * hash
                        + Objects.hash(System.identityHashCode(reply.report()), reply.lastSeen(), reply.hasConfirmed());
            }
            return hash;
        }
    }

    private ModelServer self() {
        return world.server(id);
    }

    void stop() {
        world.raft().loseLeader(id);
        world.edit(id, ModelServer::dropMemory);
    }

    void start() {
        Oracle.require(self().starts < STARTS_MAX, 2, "a server restarts for ever");
        stop();
        world.edit(id, next -> {
            next.starts++;
            next.status = Status.UP;
            next.state = AdmissionState.atStart(next.stored, next.nowMs());
            next.readDisk();
            next.addresses = world.addresses().atStart(next);
        });
        stepAlone();
    }

    /** A server that has caught up keeps no answers. Others see the change in their next round. */
    void raftChanged() {
        if (self().currentWith != 0) {
            stepAlone();
        }
    }

    private void stepAlone() {
        for (int steps = 0; steps < STEPS_MAX; steps++) {
            ModelServer before = self();
            Step step = step(new Question(before, Map.of(), Set.of(), Optional.empty(), before.nowMs()));
            if (step.action() == Action.REFUSE || self().starts != before.starts || Objects.equals(self(), before)) {
                return;
            }
        }
        throw new Oracle.Violation(2, "the steps of a server never end");
    }

    void ask() {
        ask(Set.of(), Optional.empty());
    }

    /** Makes a round: probes all known peers, and then steps and announces until nothing changes. */
    void ask(Set<Integer> cutOff, Optional<RecoveryOrder> order) {
        long nowMs = Math.max(self().nowMs(), self().state.bootstrapAtMs());
        Map<Integer, ProbeReply> replies = new TreeMap<>(self().stale);
        Set<Integer> unreachable = new TreeSet<>();
        if (!replies.isEmpty()) {
            world.edit(id, next -> next.stale = Map.of());
        }
        probe(self().report().membership().servers(), cutOff, replies, unreachable);
        if (!self().serves() || !self().settings.has(Option.RECONFIG)) {
            probe(self().settings.listed(), cutOff, replies, unreachable);
        }
        probe(inviters(cutOff, replies), cutOff, replies, unreachable);
        for (int steps = 0; steps < STEPS_MAX; steps++) {
            ModelServer before = self();
            Step step = step(new Question(
                    before,
                    new TreeMap<>(replies),
                    Set.copyOf(unreachable),
                    steps == 0 ? order : Optional.empty(),
                    nowMs));
            if (step.action() == Action.REFUSE || self().starts != before.starts) {
                return;
            }
            step.announceTo().forEach(peer -> announce(peer, replies, unreachable));
            if (!probe(step.membership().servers(), cutOff, replies, unreachable)
                    && step.announceTo().isEmpty()
                    && Objects.equals(self(), before)) {
                return;
            }
        }
        throw new Oracle.Violation(2, "the steps of a server never end");
    }

    /** Returns whether one of the peers had not been asked yet. */
    private boolean probe(
            List<RaftMember> peers, Set<Integer> cutOff, Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {
        int asked = replies.size() + unreachable.size();
        for (RaftMember member : peers) {
            int peer = member.id();
            if (peer == id || replies.containsKey(peer)) {
                continue;
            }
            if (world.addresses().find(id, peer, world.server(peer).isReachable() && !cutOff.contains(peer))) {
                replies.put(peer, world.server(peer).replyTo(self(), world.shared.interner));
            } else {
                unreachable.add(peer);
            }
        }
        return replies.size() + unreachable.size() > asked;
    }

    private List<RaftMember> inviters(Set<Integer> cutOff, Map<Integer, ProbeReply> replies) {
        ServerReport own = self().report();
        List<RaftMember> found = new ArrayList<>();
        for (ModelServer peer : world.servers()) {
            boolean invites = peer.isUp()
                    && (peer.leads || Contacts.needsVote(peer.report(), id, own))
                    && self().isReachable()
                    && !cutOff.contains(peer.id)
                    && ModelAddresses.leadsTo(peer, self())
                    && peer.report().membership().includes(id)
                    && !own.membership().includes(peer.id);
            if (invites
                    && (ClusterId.isNamed(own.clusterId())
                            ? peer.clusterId() == own.clusterId()
                            : self().settings.has(Option.RECONFIG)
                                    && replies.values().stream()
                                            .allMatch(reply -> reply.report().showsEnsemble()))) {
                found.addAll(peer.report().membership().servers());
            }
        }
        return found;
    }

    private void announce(int peer, Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {
        if (world.server(peer).isReachable()) {
            long incarnation = self().state.record().counters().incarnation();
            world.edit(peer, next -> next.count(counters -> counters.withStartOf(id, incarnation)));
            replies.put(peer, replies.get(peer).confirmed());
            crashPoint.run();
        } else {
            replies.remove(peer);
            unreachable.add(peer);
        }
    }

    private Step step(Question question) {
        Step step = world.shared.steps.computeIfAbsent(question, first -> first.answer(world.shared.interner));
        if (step.action() == Action.REFUSE) {
            Oracle.require(!self().serves(), 4, "a serving server exits");
            stop();
            world.edit(id, next -> next.status = Status.OFF);
            return step;
        }
        if (!Objects.equals(step.state(), self().state) || !self().runsRaft) {
            world.edit(id, next -> next.commit(step.state()));
            world.oracle().stepped(question, step);
            crashPoint.run();
        }
        world.addresses()
                .locate(id, step.membership(), self().report().membership().servers());
        if (step.action() == Action.RESTART) {
            start();
        } else if (step.action() == Action.FENCE) {
            world.raft().loseLeader(id);
        } else if (step.action() == Action.RUN && !self().runsRaft) {
            setAside(step.state().record().task());
            startRaft();
        }
        return step;
    }

    private void setAside(Task task) {
        if (task == Task.SET_ASIDE_ALL || task == Task.SET_ASIDE_LOG) {
            world.edit(id, next -> {
                next.dropLog();
                next.store = task == Task.SET_ASIDE_ALL ? ModelLog.EMPTY : next.store;
                next.readDisk();
            });
            crashPoint.run();
            world.edit(
                    id, next -> next.commit(next.state.with(next.state.record().afterSettingAside())));
            crashPoint.run();
        }
    }

    private void startRaft() {
        ServerRecord record = self().state.record();
        if (self().isLogCorrupt || (self().log.size() < self().store.size() && record.task() == Task.NONE)) {
            world.edit(id, next -> next.stored = record.withCorruptLog("its log is damaged"));
            start();
            return;
        }
        world.edit(id, next -> {
            if (record.termMin() >= next.term && world.shared.sabotage != Sabotage.KEEP_TERM) {
                next.term = record.termMin();
                next.hasVoted = true;
            }
            if (record.task() == Task.FORCE_MEMBERSHIP) {
                next.log = next.log.isEmpty() ? next.store : next.log;
                next.forced = LogMembership.of(record.membership().servers(), LogPosition.START);
            }
            next.hasRaftFiles = true;
            next.runsRaft = true;
        });
        crashPoint.run();
    }
}
