package io.paddock.raft.adversary;

import io.paddock.quorum.Vote;
import io.paddock.raft.MembersOutcome;
import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;

/** Asks a leader to add, remove or replace a server, or to change whether one votes. */
record Reconfiguration(Server leader, List<Server> all, Random random) implements Runnable {

    @Override
    public void run() {
        Optional<List<RaftMember>> settled = leader.raft().settledMembers();
        if (settled.isPresent() && leader.raft().isLeaderReady()) {
            List<RaftMember> wanted =
                    leader.plan().hasGroups() ? wantedWithGroups(settled.get()) : wanted(settled.get());
            if (wanted.stream().filter(member -> !member.observer()).count()
                    >= leader.plan().votersMin()) {
                Electorates electorates = leader.ledger().electorates();
                int proposal = electorates.proposed(wanted);
                leader.note("-- changes the members to " + ids(wanted));
                CompletionStage<MembersOutcome> _ = leader.raft()
                        .setMembers(settled.get(), wanted)
                        .whenComplete((outcome, failure) -> {
                            leader.note("the change of members: " + outcome);
                            if (outcome == MembersOutcome.CHANGED) {
                                electorates.committed(proposal);
                            }
                        });
            }
        }
    }

    /** With groups, one step changes only the weights, or any number of servers too. */
    private List<RaftMember> wantedWithGroups(List<RaftMember> members) {
        List<RaftMember> wanted = members;
        for (int changes = random.nextInt(4); changes > 0 && !wanted.isEmpty(); changes--) {
            wanted = wanted(wanted);
        }
        return random.nextInt(4) > 0
                ? Groups.draw(wanted, random)
                : wanted.stream().map(member -> member.withVote(Vote.PLAIN)).toList();
    }

    private List<RaftMember> wanted(List<RaftMember> members) {
        List<RaftMember> wanted = new ArrayList<>(members);
        List<RaftMember> outsiders = all.stream()
                .map(Server::member)
                .filter(member -> members.stream().noneMatch(known -> known.id() == member.id()))
                .toList();
        if (outsiders.isEmpty() || random.nextInt(3) > (members.size() < 3 ? 1 : 0)) {
            RaftMember changed = wanted.remove(random.nextInt(wanted.size()));
            if (random.nextInt(4) == 0) {
                wanted.add(withRole(changed, !changed.observer()));
            }
        }
        if (!outsiders.isEmpty() && random.nextInt(3) > 0) {
            wanted.add(withRole(outsiders.get(random.nextInt(outsiders.size())), random.nextInt(4) == 0));
        }
        wanted.sort(Comparator.comparingInt(RaftMember::id));
        return wanted;
    }

    static RaftMember withRole(RaftMember member, boolean isObserver) {
        return new RaftMember(
                member.id(), member.host(), member.raftPort(), member.peerPort(), isObserver, member.clientAddress());
    }

    private static List<String> ids(List<RaftMember> members) {
        return members.stream()
                .map(member -> member.id()
                        + (member.observer() ? " (observer)" : member.vote().encode()))
                .toList();
    }
}
