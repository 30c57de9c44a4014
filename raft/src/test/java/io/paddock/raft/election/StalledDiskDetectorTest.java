package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.PeerState;
import io.paddock.raft.Quorum;
import io.paddock.raft.election.StalledDiskDetector.Advice;
import io.paddock.raft.election.StalledDiskDetector.View;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StalledDiskDetectorTest {
    private static final long WAIT_TIMEOUT_MS = 1_600;
    private static final long LOOK_MS = 100;
    private static final int LOOKS = (int) (WAIT_TIMEOUT_MS / LOOK_MS);
    private static final List<PeerState> AHEAD = List.of(voter(2, 8), voter(3, 8));

    private final StalledDiskDetector disk = new StalledDiskDetector(WAIT_TIMEOUT_MS);
    private long nowMs = 5_000;

    private Advice look(View view) {
        nowMs += LOOK_MS;
        return disk.look(view, nowMs);
    }

    /** Returns the advice for this many looks at the same view, without {@code GO_ON}. */
    private List<Advice> advice(View view, int looks) {
        return Stream.generate(() -> look(view))
                .limit(looks)
                .filter(advice -> advice != Advice.GO_ON)
                .toList();
    }

    private static View leader(long flushed, long last, List<PeerState> others) {
        Set<Integer> voters = new HashSet<>(Set.of(1));
        others.stream().filter(peer -> !peer.observer()).forEach(peer -> voters.add(peer.id()));
        return new View(true, flushed, last, () -> others, () -> Quorum.majorityOf(voters));
    }

    private static View follower(long flushed, long committed) {
        return new View(false, flushed, committed, List::of, () -> Quorum.majorityOf(Set.of(1, 2, 3)));
    }

    @Test
    void aLeaderWhoseDiskStallsTransfersTheLeadershipAndRetries() {
        look(leader(7, 9, AHEAD));

        assertThat(advice(leader(7, 9, AHEAD), LOOKS - 1)).isEmpty();
        assertThat(advice(leader(7, 9, AHEAD), 1)).containsExactly(Advice.TRANSFER_LEADERSHIP);
        assertThat(advice(leader(7, 9, AHEAD), LOOKS)).containsExactly(Advice.TRANSFER_LEADERSHIP);
    }

    @Test
    void aStalledFollowerRepeatedlyDisconnectsItsClientsAfterTwiceTheTime() {
        look(follower(7, 8));

        assertThat(advice(follower(7, 9), 2 * LOOKS - 1)).isEmpty();
        assertThat(advice(follower(7, 9), 1)).containsExactly(Advice.SEND_CLIENTS_AWAY);
        assertThat(advice(follower(7, 9), LOOKS)).containsExactly(Advice.SEND_CLIENTS_AWAY);
    }

    @Test
    void aStalledLeaderDisconnectsItsClientsAfterTheTransfer() {
        look(leader(7, 8, AHEAD));

        assertThat(advice(leader(7, 8, AHEAD), LOOKS)).containsExactly(Advice.TRANSFER_LEADERSHIP);
        assertThat(advice(follower(7, 7), LOOKS)).containsExactly(Advice.SEND_CLIENTS_AWAY);
    }

    @Test
    void anotherSlowDiskOutdoesAStalledOneOnlyAfterTwiceItsFsyncTime() {
        advice(leader(7, 9, AHEAD), 1 + LOOKS);
        assertThat(disk.isOutdoneBy(5)).isTrue();
        assertThat(disk.isOutdoneBy(3_000)).isFalse();

        advice(leader(7, 9, AHEAD), 3 * LOOKS);

        assertThat(disk.isOutdoneBy(3_000)).isTrue();
    }

    @Test
    void anIdleDiskIsNotStalled() {
        assertThat(advice(leader(9, 9, AHEAD), 3 * LOOKS)).isEmpty();
        assertThat(advice(follower(9, 9), 3 * LOOKS)).isEmpty();
    }

    @Test
    void entriesThatTheNextLeaderDiscardsDoNotCountAsAStall() {
        look(leader(7, 20, AHEAD));
        look(follower(7, 7));

        assertThat(advice(follower(8, 8), 3 * LOOKS)).isEmpty();
    }

    @Test
    void aSlowDiskIsNotStalled() {
        for (long flushed = 1; flushed < 50; flushed++) {
            assertThat(advice(leader(flushed, 100, List.of(voter(2, 100), voter(3, 100))), LOOKS - 1))
                    .isEmpty();
        }
    }

    @Test
    void aPauseOfTheWholeProcessIsNotAStall() {
        look(leader(7, 9, AHEAD));
        nowMs += 100 * WAIT_TIMEOUT_MS;

        assertThat(advice(leader(7, 9, AHEAD), (int) ((WAIT_TIMEOUT_MS - StalledDiskDetector.STEP_MS_MAX) / LOOK_MS)))
                .isEmpty();
        assertThat(advice(leader(7, 9, AHEAD), 1)).containsExactly(Advice.TRANSFER_LEADERSHIP);
    }

    @Test
    void aLeaderIsOvertakenOnlyIfAMajorityIsAheadOfItsDisk() {
        assertThat(leader(7, 9, List.of(voter(2, 8), voter(3, 7))).isOvertaken())
                .isFalse();
        assertThat(leader(7, 9, List.of(voter(2, 9), voter(3, 8), voter(4, 8), voter(5, 0)))
                        .isOvertaken())
                .isTrue();
        assertThat(leader(7, 9, List.of(voter(2, 9), voter(3, 8), voter(4, 7), voter(5, 0)))
                        .isOvertaken())
                .isFalse();
        assertThat(leader(7, 9, List.of(voter(2, 8), observer(3, 8), observer(4, 8)))
                        .isOvertaken())
                .isFalse();
        assertThat(leader(7, 9, List.of()).isOvertaken()).isFalse();
    }

    private static PeerState voter(int id, long matchIndex) {
        return new PeerState(id, false, matchIndex, 0);
    }

    private static PeerState observer(int id, long matchIndex) {
        return new PeerState(id, true, matchIndex, 0);
    }
}
