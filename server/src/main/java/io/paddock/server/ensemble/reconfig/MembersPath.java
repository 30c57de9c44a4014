package io.paddock.server.ensemble.reconfig;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The steps from the current members to the new ones, one server at a time: first add servers, then give votes, then
 * take votes away and remove servers. A new leader can continue a change that its predecessor left unfinished.
 *
 * <p>With groups, all servers change in one step, because the steps in between would have quorums that nobody has configured.
 *
 * @param stops the members after each step, sorted by id
 */
record MembersPath(List<List<RaftMember>> stops) {

    MembersPath {
        stops = List.copyOf(stops);
    }

    /**
     * Returns the steps. A server in both lists must have the same addresses in both.
     *
     * @param last the server that loses its vote or leaves in the last step: the leader, which transfers the leadership
     *     first
     * @param gone the servers that do not run. They leave first, because each step needs a majority of the servers that remain
     */
    static MembersPath of(List<RaftMember> from, List<RaftMember> to, int last, Set<Integer> gone) {
        if (hasGroups(from, to)) {
            return inOneStep(from, to, last);
        }
        Map<Integer, RaftMember> before = RaftMembers.byId(from);
        Map<Integer, RaftMember> after = RaftMembers.byId(to);
        Builder path = new Builder(from);
        to.stream().filter(member -> !before.containsKey(member.id())).forEach(path::put);
        for (RaftMember member : to) {
            RaftMember old = before.get(member.id());
            if (old != null && old.observer() && !member.observer()) {
                path.put(member);
            }
        }
        List<RaftMember> losing = new ArrayList<>();
        for (RaftMember member : from) {
            RaftMember next = after.get(member.id());
            if (next == null || (next.observer() && !member.observer())) {
                losing.add(member);
            }
        }
        losing.sort(Comparator.comparing((RaftMember member) -> member.id() == last)
                .thenComparing(member -> !gone.contains(member.id())));
        losing.forEach(member -> path.take(member, after));
        return new MembersPath(path.stops);
    }

    /** Returns whether there are groups before or after a change. */
    static boolean hasGroups(List<RaftMember> from, List<RaftMember> to) {
        return RaftMember.votes(from).hasGroups() || RaftMember.votes(to).hasGroups();
    }

    /** A leader that loses its vote stays a voter for that step, without weight, because its successor may be new. */
    private static MembersPath inOneStep(List<RaftMember> from, List<RaftMember> to, int leader) {
        Voters wanted = RaftMember.votes(to);
        if (wanted.ids().contains(leader) || !RaftMember.voters(from).contains(leader)) {
            return new MembersPath(List.of(to));
        }
        Builder path = new Builder(to);
        RaftMember leaving = RaftMembers.byId(from).get(leader);
        path.put(leaving.withVote(wanted.hasGroups() ? new Vote(wanted.byGroup().firstKey(), 0) : Vote.PLAIN));
        path.take(leaving, RaftMembers.byId(to));
        return new MembersPath(path.stops);
    }

    /**
     * Returns whether {@code here} can be an intermediate state of the change: each server is in its old or in its new
     * state.
     */
    static boolean isBetween(List<RaftMember> from, List<RaftMember> to, List<RaftMember> here) {
        Map<Integer, RaftMember> before = RaftMembers.byId(from);
        Map<Integer, RaftMember> after = RaftMembers.byId(to);
        Map<Integer, RaftMember> now = RaftMembers.byId(here);
        Set<Integer> ids = new TreeSet<>(before.keySet());
        ids.addAll(after.keySet());
        ids.addAll(now.keySet());
        if (hasGroups(from, to)) {
            // A leader on its way out has neither its old weight nor its new state.
            ids.removeIf(id -> RaftMember.voters(from).contains(id)
                    && RaftMember.voters(here).contains(id)
                    && !RaftMember.voters(to).contains(id));
        }
        return ids.stream().allMatch(id -> areSame(now.get(id), before.get(id)) || areSame(now.get(id), after.get(id)));
    }

    /** Also true if both are missing. */
    private static boolean areSame(RaftMember one, RaftMember other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return RaftMembers.isSame(one, other);
    }

    private static final class Builder {
        private final Map<Integer, RaftMember> current = new TreeMap<>();
        private final List<List<RaftMember>> stops = new ArrayList<>();

        Builder(Collection<RaftMember> start) {
            start.forEach(member -> current.put(member.id(), member));
        }

        void put(RaftMember member) {
            current.put(member.id(), member);
            stop();
        }

        void take(RaftMember member, Map<Integer, RaftMember> after) {
            RaftMember next = after.get(member.id());
            if (next == null) {
                current.remove(member.id());
            } else {
                current.put(next.id(), next);
            }
            stop();
        }

        private void stop() {
            stops.add(List.copyOf(current.values()));
        }
    }
}
