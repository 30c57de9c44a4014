package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Raft with joint consensus behind the guards of {@link AdmissionState}. A request and its reply are one step. */
record ModelRaft(ModelWorld world) {
    private AdmissionState guard(ModelServer server) {
        AdmissionState state = server.state;
        return switch (world.shared.sabotage) {
            case NONE, KEEP_TERM, COUNT_UNFLUSHED, NEVER_ANNOUNCE, FOLLOW_LINES -> state;
            case VOTE_BELOW_FLOOR -> state.with(state.record().edited(draft -> draft.floor = LogPosition.START));
            case NEVER_VOTE_AS_LEARNER ->
                state.phase() == Phase.LEARNING
                        ? state.with(state.record().edited(draft -> draft.floor = new LogPosition(Long.MAX_VALUE, 0)))
                        : state;
            case CAMPAIGN_BELOW_FLOOR -> state.phase() == Phase.LEARNING ? asMember(state, state.trusted()) : state;
            case SKIP_CONFIRMATION -> state.phase() == Phase.ASKING ? asMember(state, world.where(any -> true)) : state;
        };
    }

    private AdmissionState asMember(AdmissionState state, Set<Integer> trusted) {
        return new AdmissionState(
                state.record(),
                Phase.MEMBER,
                trusted,
                world.where(_ -> true),
                Set.of(),
                Optional.empty(),
                true,
                false,
                0);
    }

    private static boolean reaches(ModelServer from, ModelServer to) {
        return from.id != to.id
                && to.isUp()
                && to.isReachable()
                && to.runsRaft
                && from.membership().includes(to.id)
                && ModelAddresses.leadsTo(from, to)
                && !ClusterId.differ(from.clusterId(), to.clusterId());
    }

    boolean canSend(ModelServer leader, ModelServer to) {
        return leader.isUp()
                && leader.leads
                && reaches(leader, to)
                && guard(leader).maySendTo(to.id)
                && guard(to).mayFollow(leader.id);
    }

    /** Returns whether a server has no reason for an election, unless messages are lost. */
    boolean hasLeader(int id) {
        ModelServer server = world.server(id);
        for (ModelServer leader : world.servers()) {
            if (leader.term >= server.term && canSend(leader, server)) {
                return true;
            }
        }
        return server.leads;
    }

    /** Returns the smallest sets of servers that would elect this one. */
    List<Set<Integer>> electorates(ModelServer candidate) {
        if (!candidate.isUp()
                || !candidate.runsRaft
                || candidate.leads
                || !guard(candidate).mayCampaign()
                || !candidate.membership().hasVoter(candidate.id)) {
            return new ArrayList<>();
        }
        LogPosition last = candidate.log.last();
        Set<Integer> willing = world.where(voter -> voter.id == candidate.id
                || (reaches(candidate, voter)
                        && guard(candidate).mayAskForVote(voter.id)
                        && guard(voter).mayVoteFor(candidate.id, last)
                        && !last.isBefore(voter.log.last())));
        List<Set<Integer>> found = new ArrayList<>();
        for (Set<Integer> voters : ModelWorld.subsets(willing)) {
            if (voters.contains(candidate.id)
                    && candidate.membership().quorum().isMetBy(voters)
                    && found.stream().noneMatch(voters::containsAll)) {
                found.add(voters);
            }
        }
        return found;
    }

    /** Elects a server in the lowest term in which all these voters still have their votes. */
    void elect(int id, Set<Integer> voters) {
        long term = voters.stream()
                .map(world::server)
                .mapToLong(voter -> voter.term + (voter.hasVoted || voter.id == id ? 1 : 0))
                .max()
                .orElseThrow();
        voters.forEach(voter -> vote(voter, term));
        world.edit(id, next -> next.leads = true);
        world.oracle().elected(world.server(id));
        append(id, world.server(id).membership());
    }

    void vote(int id, long term) {
        loseLeader(id);
        world.edit(id, next -> {
            next.term = term;
            next.hasVoted = true;
        });
    }

    /** Ends the role of a leader or follower. */
    void loseLeader(int id) {
        for (ModelServer server : world.servers()) {
            if (server.isUp()
                    && (server.currentWith == id || (server.id == id && (server.leads || server.currentWith != 0)))) {
                world.edit(server.id, next -> {
                    next.leads = false;
                    next.currentWith = 0;
                    next.matched = Map.of();
                });
            }
        }
    }

    boolean hasQuorum(ModelServer leader) {
        return leader.membership().quorum().isMetWhere(id -> id == leader.id || canSend(leader, world.server(id)));
    }

    void append(int id, LogMembership membership) {
        append(id, membership, world.server(id).log.clusterId());
    }

    private void append(int id, LogMembership membership, long clusterId) {
        world.edit(id, next -> {
            next.log =
                    next.log.plus(List.of(new ModelLog.Entry(next.term, 64 * id + next.losses, membership, clusterId)));
            next.forced = LogMembership.NONE;
        });
        commit(id);
    }

    /** Returns whether a leader has no change in progress, and the new servers would follow it. */
    boolean canChange(ModelServer leader, List<RaftMember> members) {
        return leader.leads
                && leader.serves()
                && leader.store.membership().equals(leader.membership())
                && ClusterId.isNamed(leader.store.clusterId())
                && !leader.membership().servers().equals(members)
                && members.stream()
                        .allMatch(member -> leader.membership().includes(member.id())
                                || world.server(member.id()).state.mayFollow(leader.id));
    }

    void change(int id, List<RaftMember> members) {
        LogMembership old = world.server(id).membership();
        Map<Integer, RaftMember> both = new TreeMap<>();
        old.servers().stream().filter(member -> !member.observer()).forEach(member -> both.put(member.id(), member));
        members.forEach(member -> both.put(member.id(), member));
        Quorum joint = new Quorum(RaftMember.votes(members), old.quorum().current());
        append(id, new LogMembership(List.copyOf(both.values()), joint, LogPosition.START));
    }

    /** Sends the first entries of the log. The leader keeps the acknowledgement, whatever happens to its sender. */
    void send(int from, int to, int count) {
        ModelServer leader = world.server(from);
        long term = Math.max(leader.term, world.server(to).term);
        learnTerm(from, term);
        learnTerm(to, term);
        if (term > leader.term) {
            return;
        }
        if (world.server(to).leads) {
            loseLeader(to);
        }
        world.edit(to, next -> {
            ModelLog onDisk = next.flushed();
            next.log = next.log.following(leader.log.first(count));
            next.flushedMax = next.isStalled() ? onDisk.shared(next.log) : next.flushedMax;
            next.forced = LogMembership.NONE;
        });
        int acknowledged = Math.min(count, world.server(to).flushedMax);
        if (acknowledged > leader.store.size()) {
            world.edit(from, next -> next.matched = ModelWorld.with(next.matched, to, acknowledged));
            commit(from);
        }
    }

    /** Sends the whole log and the commit index. */
    void replicate(int from, int to) {
        int count = world.server(from).log.size();
        send(from, to, count);
        ModelServer leader = world.server(from);
        if (leader.leads) {
            world.edit(to, next -> {
                int committed = Math.min(Math.min(count, leader.store.size()), next.commitMax());
                next.store = next.log.first(Math.max(next.store.size(), committed));
                next.currentWith =
                        Math.min(count, next.flushedMax) >= leader.store.size() ? leader.currentWith : next.currentWith;
            });
            world.driver(to).raftChanged();
        }
    }

    private void learnTerm(int id, long term) {
        if (world.server(id).term < term) {
            loseLeader(id);
            world.edit(id, next -> {
                next.term = term;
                next.hasVoted = false;
            });
        }
    }

    /** Ends the stall of a disk. */
    void flush(int id) {
        world.edit(id, next -> next.flushedMax = Integer.MAX_VALUE);
        if (world.server(id).leads) {
            commit(id);
        }
    }

    private void commit(int id) {
        ModelServer leader = world.server(id);
        int own = (world.shared.sabotage == ModelWorld.Sabotage.COUNT_UNFLUSHED ? leader.log : leader.flushed()).size();
        long reached = leader.membership()
                .quorum()
                .highestReached(voter -> voter == id ? own : leader.matched.getOrDefault(voter, 0));
        ModelLog committed = leader.log.first(Math.min((int) reached, leader.commitMax()));
        if (committed.size() <= leader.store.size() || committed.last().term() != leader.term) {
            return;
        }
        world.oracle().committed(leader, committed);
        world.edit(id, next -> {
            next.store = committed;
            next.currentWith = id;
            next.matched = committed.size() == next.log.size() ? Map.of() : next.matched;
        });
        world.driver(id).raftChanged();
        if (committed.size() == leader.log.size() && world.server(id).leads) {
            proceed(world.server(id));
        }
    }

    /** A leader names the cluster, completes a membership change, and leaves if that has removed it. */
    private void proceed(ModelServer leader) {
        LogMembership membership = leader.membership();
        long clusterId = ClusterId.isNamed(leader.clusterId())
                ? leader.clusterId()
                : ClusterId.after(ClusterId.NONE, leader.random());
        if (leader.log.clusterId() < clusterId) {
            append(leader.id, membership, clusterId);
        } else if (membership.quorum().isChanging()) {
            List<RaftMember> staying = membership.servers().stream()
                    .filter(member -> member.observer()
                            || membership.quorum().current().ids().contains(member.id()))
                    .toList();
            append(leader.id, LogMembership.of(staying, LogPosition.START));
        } else if (!membership.hasVoter(leader.id)) {
            loseLeader(leader.id);
        }
    }
}
