package io.paddock.raft.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Quorum;
import io.paddock.raft.append.FollowerReports.Report;
import io.paddock.raft.transport.FollowerNote;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FollowerReportsTest {

    @Test
    void writesWaitForTheNearestMajorityThatAnswers() {
        Quorum quorum = Quorum.majorityOf(Set.of(1, 2, 3));
        FollowerReports reports = new FollowerReports();
        reports.put(2, new Report(100, FollowerNote.NONE), 1, quorum);
        reports.put(3, new Report(30_000, FollowerNote.NONE), 1, quorum);
        reports.put(4, new Report(10, FollowerNote.NONE), 1, quorum);

        assertThat(reports.majorityRoundTripNanos()).isEqualTo(100);
        assertThat(reports.roundTripNanosOf(3)).isEqualTo(30_000);
        assertThat(reports.roundTripNanosOf(4)).isEqualTo(100);

        reports.remove(2);
        reports.put(3, new Report(30_000, FollowerNote.NONE), 1, quorum);

        assertThat(reports.majorityRoundTripNanos()).isEqualTo(30_000);
    }

    @Test
    void slowHeartbeatsRaiseTheRoundTripOnlyIfAllRecentOnesAreSlow() {
        RoundTrips roundTrips = new RoundTrips(0);
        assertThat(roundTrips.add(100)).isEqualTo(100);
        for (int i = 1; i < RoundTrips.SAMPLES; i++) {
            assertThat(roundTrips.add(30_000)).isEqualTo(100);
        }

        assertThat(roundTrips.add(30_000)).isEqualTo(30_000);
    }
}
