package io.paddock.raft.adversary;

import io.paddock.quorum.Vote;
import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.Random;

/** Draws groups and weights, including weight 0, groups without weight, and a server that is a quorum alone. */
final class Groups {
    private static final int[] WEIGHTS = {0, 1, 1, 1, 2, 10};

    private Groups() {}

    /** Returns the members with random votes. At least one voter has weight. */
    static List<RaftMember> draw(List<RaftMember> members, Random random) {
        int groups = random.nextBoolean() ? 1 : 2 + random.nextInt(3);
        List<RaftMember> drawn = members.stream()
                .map(member -> member.observer()
                        ? member
                        : member.withVote(new Vote(random.nextInt(groups), WEIGHTS[random.nextInt(WEIGHTS.length)])))
                .toList();
        boolean lacksWeight = !RaftMember.voters(drawn).isEmpty()
                && drawn.stream()
                        .allMatch(member -> member.observer() || member.vote().weight() == 0);
        return lacksWeight ? draw(members, random) : drawn;
    }
}
