package io.paddock.server.admin.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.ServerStats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DiskGuardTest {
    private static PeerStatus status(PeerReport.Phase phase) {
        PeerReport report = new PeerReport(phase, false, false, true, 1, Set.of(), 0);
        return new PeerStatus(
                Optional.empty(), Optional.of(report), List.of(), ServerStats.NONE, Map.of(), OptionalLong.empty());
    }

    @Test
    void onlyAVoterThatTakesPartCountsAsHavingRoom() {
        assertThat(DiskGuard.spareBytesIn(status(PeerReport.Phase.RUNNING))).isPositive();
        assertThatThrownBy(() -> DiskGuard.spareBytesIn(status(PeerReport.Phase.STARTING)))
                .hasMessageContaining("does not take part");
    }
}
