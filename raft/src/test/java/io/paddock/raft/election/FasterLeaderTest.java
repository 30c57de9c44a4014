package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Quorum;
import io.paddock.raft.election.FasterLeader.Voter;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FasterLeaderTest {
    private static final Quorum THREE = Quorum.majorityOf(Set.of(1, 2, 3));
    private static final Voter FASTEST = new Voter(2, 0, 1);
    private static final Voter PREFERRED = new Voter(3, 1, 9);

    private final FasterLeader faster = new FasterLeader();

    @Test
    void theFastVoterWithTheHighestPrioritySucceedsASlowLeader() {
        assertThat(faster.look(99, List.of(FASTEST, PREFERRED), THREE, 0)).isEmpty();
        assertThat(faster.look(100, List.of(FASTEST, PREFERRED), THREE, 0)).contains(PREFERRED);
    }

    @Test
    void aSlowLeaderStaysIfEveryQuorumHasASlowDisk() {
        assertThat(faster.look(400, List.of(FASTEST), THREE, 0)).isEmpty();
        assertThat(faster.look(400, List.of(FASTEST, new Voter(3, 0, 101)), THREE, 0))
                .isEmpty();
    }

    @Test
    void repeatedTransfersBecomeRare() {
        LongStream seconds = LongStream.range(0, 2_000)
                .filter(second -> faster.look(400, List.of(FASTEST, PREFERRED), THREE, second * 1_000)
                        .isPresent());

        assertThat(seconds).containsExactly(0L, 10L, 30L, 70L, 150L, 310L, 630L, 1_270L, 1_910L);
    }
}
