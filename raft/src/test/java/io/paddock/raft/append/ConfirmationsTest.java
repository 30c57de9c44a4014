package io.paddock.raft.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Quorum;
import io.paddock.raft.transport.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Server 1 leads five voters. */
final class ConfirmationsTest {
    private static final long MS = 1_000_000;
    private static final Quorum FIVE = Quorum.majorityOf(Set.of(1, 2, 3, 4, 5));

    private final Confirmations confirmations = new Confirmations();
    private final FollowerContact second = new FollowerContact(2, confirmations);
    private final FollowerContact third = new FollowerContact(3, confirmations);

    @Test
    void theAgeIsThatOfTheOldestHeartbeatThatTheQuorumNeeds() {
        second.answered(1, 900 * MS, 0, 0, 1_000 * MS);
        assertThat(ageAt(1_000, 1)).isEmpty();

        third.answered(1, 400 * MS, 0, 0, 1_000 * MS);

        assertThat(ageAt(1_000, 1)).contains(600L);
        assertThat(ageAt(1_000, 1, 3)).contains(100L);
    }

    @Test
    void aReceiptCountsFromItsHeartbeatHoweverLateItArrives() {
        second.answered(7, 100 * MS, 0, 0, 1_000 * MS);

        second.received(new Receipt(7, 2_000 * MS, 0), 9_000 * MS);
        second.received(new Receipt(6, 5_000 * MS, 0), 9_000 * MS);

        assertThat(ageAt(9_000, 1, 3)).contains(6_902L);
    }

    @Test
    void aHeartbeatThatWaitsBehindEntriesCountsFromItsArrivalButAReplyThatWaitsDoesNot() {
        second.answered(1, 100 * MS, 0, 0, 101 * MS);

        second.answered(2, 200 * MS, 5_000 * MS, 0, 5_101 * MS);
        assertThat(ageAt(5_101, 1, 3)).contains(6L);
        second.answered(3, 300 * MS, 1_000 * MS, 0, 9_000 * MS);

        assertThat(ageAt(9_000, 1, 3)).contains(2_906L);
    }

    @Test
    void aSilentFollowerMayHaveAppliedAllThatTheLeaderHasFlushed() {
        second.answered(1, 900 * MS, 0, 5, 1_000 * MS);
        third.answered(1, 100 * MS, 0, 4, 1_000 * MS);

        assertThat(confirmations.appliedAtMost(List.of(2, 3), 9, 1_000, 1_000 * MS))
                .isEqualTo(5);
        assertThat(confirmations.appliedAtMost(List.of(2, 3), 9, 1_000, 1_100 * MS))
                .isEqualTo(9);
    }

    private Optional<Long> ageAt(long nowMs, Integer... certain) {
        return confirmations.ageMs(FIVE, List.of(certain)::contains, nowMs * MS);
    }
}
