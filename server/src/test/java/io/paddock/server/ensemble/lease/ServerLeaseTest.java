package io.paddock.server.ensemble.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.protocol.LeaseGrant;
import io.paddock.server.ensemble.protocol.SessionReport.Heard;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServerLeaseTest {
    private static final Heard FIRST = new Heard(1, 11);
    private static final Heard SECOND = new Heard(2, 12);

    private final ServerLease lease = new ServerLease();

    @Test
    void aSessionIsRepeatedUntilAReportWithItIsAcknowledged() {
        lease.report(1, List.of(FIRST), 1_000);
        assertThat(lease.report(1, List.of(SECOND), 2_000).sessions()).containsExactly(FIRST, SECOND);

        lease.renew(new LeaseGrant(1, 1_000, 0, 500, 0), 2_500);

        assertThat(lease.report(1, List.of(), 3_000).sessions()).containsExactly(SECOND);
    }

    @Test
    void theNextLeaderGetsTheSessionsSinceTheStartOfTheLease() {
        lease.report(1, List.of(FIRST), 1_000);
        lease.report(1, List.of(SECOND), 2_000);
        lease.renew(new LeaseGrant(1, 2_000, 0, 500, 0), 2_001);

        assertThat(lease.report(1, List.of(), 3_000).sessions()).isEmpty();
        assertThat(lease.report(2, List.of(), 4_000).sessions()).containsExactly(SECOND);
    }

    @Test
    void aLeaseIsDatedByItsRequestAndCountsOnlyInItsTerm() {
        lease.report(1, List.of(), 1_000);
        lease.renew(new LeaseGrant(1, 1_000, 70_000, 300, 0), 9_000);
        assertThat(lease.leaderTimeAt(10_000)).hasValue(71_000);
        lease.report(1, List.of(), 10_000);
        lease.report(2, List.of(), 11_000);

        lease.renew(new LeaseGrant(1, 10_000, 0, 0, 0), 11_001);

        assertThat(lease.startMs()).isEqualTo(700);
        assertThat(lease.leaderTimeAt(12_000)).isEmpty();
    }

    @Test
    void theStateIsAsNewAsTheLastLeaseWhoseEntriesAreApplied() {
        lease.report(1, List.of(), 1_000);
        lease.renew(new LeaseGrant(1, 1_000, 0, 0, 5), 1_001);
        lease.report(1, List.of(), 2_000);
        lease.renew(new LeaseGrant(1, 2_000, 0, 0, 9), 2_001);

        lease.applied(8);

        assertThat(lease.currentMs()).isEqualTo(1_000);
        assertThat(lease.startMs()).isEqualTo(2_000);
    }
}
