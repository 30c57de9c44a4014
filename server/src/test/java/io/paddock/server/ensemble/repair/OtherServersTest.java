package io.paddock.server.ensemble.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Presence;
import io.paddock.server.ensemble.protocol.ServerStats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The choices of a server with a corrupt store. */
final class OtherServersTest {
    @Test
    void theSuccessorHasWeight() {
        Voters voters = Voters.decode("1@1*0,2@1*1,3@1*1");
        PeerReport report = new PeerReport(PeerReport.Phase.RUNNING, false, false, true, 1, voters.ids(), 0);
        PeerStatus ready = new PeerStatus(
                Optional.empty(),
                Optional.of(report),
                List.of(),
                ServerStats.NONE,
                Map.of(),
                OptionalLong.empty(),
                Optional.of(new Presence(true, Presence.Intent.STAYING, false, 0)),
                Optional.empty(),
                Optional.empty());

        assertThat(new OtherServers(2, Quorum.of(voters), Map.of(1, ready, 3, ready)).successor())
                .contains(3);
    }
}
