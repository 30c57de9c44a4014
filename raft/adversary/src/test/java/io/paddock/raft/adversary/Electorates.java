package io.paddock.raft.adversary;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The sets of voters that an ensemble was asked to have. It counts without the product's classes, which are under test. */
final class Electorates {

    private final List<Voters> all = new ArrayList<>();
    /** Any from this one on may be in force now. */
    private int firstPossible;

    Electorates(List<RaftMember> founders) {
        proposed(founders);
    }

    /** Called before a leader is asked for a change, which may never be committed. Returns its number. */
    int proposed(List<RaftMember> members) {
        all.add(RaftMember.votes(members));
        return all.size() - 1;
    }

    void committed(int proposal) {
        firstPossible = Math.max(firstPossible, proposal);
    }

    /** Called when a leader has committed these members. It may still be preparing a later change. */
    void settled(List<RaftMember> members) {
        committed(all.lastIndexOf(RaftMember.votes(members)));
    }

    /** Called for a rollback or a branch, which may not take effect. */
    void beginAgain(LogMembership membership) {
        Stream.of(membership.quorum().current(), membership.quorum().previous())
                .filter(voters -> !voters.ids().isEmpty())
                .forEach(all::add);
    }

    /** Called for a rollback, which may return to the membership of any earlier entry. */
    void anyMayReturn() {
        firstPossible = 0;
    }

    boolean wasEverVoter(int server) {
        return all.stream().anyMatch(voters -> voters.ids().contains(server));
    }

    boolean wasEverMajority(Set<Integer> servers) {
        return all.stream().anyMatch(voters -> isMajority(servers, voters));
    }

    boolean isCertainMajority(Set<Integer> servers) {
        return all.stream().skip(firstPossible).allMatch(voters -> isMajority(servers, voters));
    }

    static boolean isMajority(Set<Integer> servers, Voters voters) {
        Map<Long, Integer> leads = new TreeMap<>();
        for (int id : voters.ids()) {
            Vote vote = voters.voteOf(id);
            if (vote.weight() > 0) {
                leads.merge(vote.group(), servers.contains(id) ? vote.weight() : -vote.weight(), Integer::sum);
            }
        }
        return 2 * leads.values().stream().filter(lead -> lead > 0).count() > leads.size();
    }
}
