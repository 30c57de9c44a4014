package io.paddock.server.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.PeerState;
import io.paddock.raft.RaftRole;
import io.paddock.raft.RaftStatus;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class StuckLogsTest {
    private final StuckLogs logs = new StuckLogs();

    private long stuckMs(long nowMs, long term, long lastIndex, long matchIndex) {
        List<PeerState> peers = List.of(new PeerState(2, false, matchIndex, 0));
        RaftStatus status =
                new RaftStatus(RaftRole.LEADER, OptionalInt.of(1), term, lastIndex, 0, 0, 0, 0, 0, 0, peers);
        return logs.followersIn(status, nowMs).get(2).stuckMs();
    }

    @Test
    void aLogIsStuckFromTheFirstTimeThatItLacksAnEntry() {
        assertThat(stuckMs(0, 1, 5, 5)).isZero();
        assertThat(stuckMs(5_000, 1, 6, 5)).isZero();
        assertThat(stuckMs(7_000, 1, 8, 5)).isEqualTo(2_000);
        assertThat(stuckMs(9_000, 1, 9, 5)).isEqualTo(4_000);
    }

    @Test
    void anAcknowledgementOrAnotherTermEndsTheCount() {
        stuckMs(0, 1, 9, 5);

        assertThat(stuckMs(5_000, 1, 9, 6)).isZero();
        assertThat(stuckMs(9_000, 3, 9, 6)).isZero();
    }
}
