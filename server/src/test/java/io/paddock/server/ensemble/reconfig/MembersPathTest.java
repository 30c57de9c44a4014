package io.paddock.server.ensemble.reconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import io.paddock.raft.RaftMember;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembersPathTest {

    @Test
    void oneServerAtATimeJoinsGetsAVoteLosesItAndLeaves() {
        List<RaftMember> from = members(1, 2, 3, -4);
        List<RaftMember> to = members(-2, 3, 4, 5);

        MembersPath path = MembersPath.of(from, to, 3, Set.of());

        assertThat(path.stops())
                .containsExactly(
                        members(1, 2, 3, -4, 5), members(1, 2, 3, 4, 5), members(2, 3, 4, 5), members(-2, 3, 4, 5));
    }

    @Test
    void theLeaderIsRemovedLast() {
        MembersPath path = MembersPath.of(members(1, 2, 3), members(3), 1, Set.of());

        assertThat(path.stops()).containsExactly(members(1, 3), members(3));
    }

    @Test
    void aStoppedServerIsRemovedBeforeOneThatTheQuorumNeeds() {
        MembersPath path = MembersPath.of(members(1, 2, 3), members(1), 1, Set.of(3));

        assertThat(path.stops()).containsExactly(members(1, 2), members(1));
    }

    @Test
    void unchangedMembersNeedNoStep() {
        assertThat(MembersPath.of(members(1, -2), members(1, -2), 1, Set.of()).stops())
                .isEmpty();
    }

    @Test
    void aNewLeaderCanContinueFromEveryIntermediateStep() {
        List<RaftMember> from = members(1, 2, 3, -4);
        List<RaftMember> to = members(-2, 3, 4, 5);

        for (List<RaftMember> stop : MembersPath.of(from, to, 1, Set.of()).stops()) {
            assertThat(MembersPath.isBetween(from, to, stop)).isTrue();
        }

        assertThat(MembersPath.isBetween(from, to, from)).isTrue();
    }

    @Test
    void aConfigurationWithOtherMembersIsNoIntermediateStep() {
        List<RaftMember> from = members(1, 2, 3);
        List<RaftMember> to = members(1, 2, 4);

        assertThat(MembersPath.isBetween(from, to, members(1, 2, 3, 5))).isFalse();
        assertThat(MembersPath.isBetween(from, to, members(1, -2, 3))).isFalse();
        assertThat(MembersPath.isBetween(from, to, members(1, 3))).isFalse();
        assertThat(MembersPath.isBetween(
                        from, to, List.of(member(1), member(2), new RaftMember(3, "elsewhere", 1, 2, false, ""))))
                .isFalse();
    }

    /** Observers have a minus. */
    private static List<RaftMember> members(int... ids) {
        return Arrays.stream(ids)
                .boxed()
                .sorted((a, b) -> Integer.compare(Math.abs(a), Math.abs(b)))
                .map(MembersPathTest::member)
                .toList();
    }

    private static RaftMember member(int id) {
        return new RaftMember(Math.abs(id), "host" + Math.abs(id), 2888, 3888, id < 0, "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1@1*1,2@1*1 | 1@1*1,2@1*5       | 1@1*1,2@1*5
            1,2         | 1@1*1,3@2*1,4@3*1 | 1@1*1,3@2*1,4@3*1
            1@1*9,2@1*1 | 3@2*1,4@2*1       | 1@2*0,3@2*1,4@2*1 3@2*1,4@2*1
            1@1*9,2@1*1 | 2,3               | 1,2,3 2,3
            """)
    void withGroupsOnlyALeaderThatLeavesNeedsASecondStep(String from, String to, String stops) {
        MembersPath path = MembersPath.of(grouped(from), grouped(to), 1, Set.of());

        assertThat(path.stops())
                .allMatch(stop -> MembersPath.isBetween(grouped(from), grouped(to), stop))
                .map(stop -> RaftMember.votes(stop).encode())
                .containsExactly(stops.split(" ", -1));
    }

    private static List<RaftMember> grouped(String encoded) {
        Voters voters = Voters.decode(encoded);
        return voters.ids().stream()
                .map(id -> new RaftMember(id, "zk" + id, 1, 2, false, "", voters.voteOf(id)))
                .toList();
    }
}
