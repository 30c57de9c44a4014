package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.ListState;
import io.paddock.raft.RaftTimeouts;
import io.paddock.raft.ReplacedLeader;
import io.paddock.raft.ReplacedLeader.Failure;
import io.paddock.raft.election.ProgressWatch.Verdict;
import io.paddock.raft.transport.FollowerNote;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ProgressWatchTest {

    private final ProgressWatch watch =
            new ProgressWatch(RaftTimeouts.ofTicks(2_000, 5), new ListState(), server -> FollowerNote.NONE, () -> {});

    private static Verdict unreachable(long term, int leader) {
        return new Verdict(term, OptionalInt.of(leader), Optional.of(Failure.UNREACHABLE), false, false, 0);
    }

    @Test
    void aReplacedLeaderIsStillPassedOverAfterAnotherOneIsReplaced() {
        watch.replacing(unreachable(1, 4));
        watch.replacing(unreachable(3, 5));

        assertThat(watch.wasJustReplaced(4)).isTrue();
        assertThat(watch.wasJustReplaced(5)).isTrue();
        assertThat(watch.wasJustReplaced(1)).isFalse();
        assertThat(watch.replacedLeader().map(ReplacedLeader::server)).contains(5);
    }
}
