package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.protocol.OtherVersionException;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AcceptanceTest {

    private final RefusedException refusal = new RefusedException(new OtherVersionException(2).getMessage());
    private final List<String> halts = new ArrayList<>();
    private final RefusedException sameId =
            new RefusedException(RefusedException.sameId(1, new PeerAddress("zk1", 3888)));
    private boolean hasServed;
    private final Acceptance acceptance = new Acceptance(
            () -> Quorum.majorityOf(Set.of(1, 2, 3)), () -> hasServed, (reason, cause) -> halts.add(reason));

    @Test
    void aServerExitsOnceAMajorityHasRefusedItsRelease() {
        acceptance.refused(2, PeerMessage.Purpose.PROBE, refusal);
        acceptance.refused(2, PeerMessage.Purpose.PROBE, refusal);
        assertThat(halts).isEmpty();

        acceptance.refused(3, PeerMessage.Purpose.PROBE, refusal);

        assertThat(halts).containsExactly("this release is too old or too new for the ensemble");
    }

    @Test
    void serversOfAnotherReleaseDoNotStopAnActiveMember() {
        acceptance.welcomed();

        acceptance.refused(2, PeerMessage.Purpose.PROBE, refusal);
        acceptance.refused(3, PeerMessage.Purpose.PROBE, refusal);

        assertThat(halts).isEmpty();
    }

    @Test
    void oneUnidentifiedServerCannotStopAStartingOne() {
        acceptance.refused(2, PeerMessage.Purpose.PROBE, sameId);
        assertThat(halts).isEmpty();

        acceptance.refused(2, PeerMessage.Purpose.JOIN, sameId);
        assertThat(halts).containsExactly("two servers have the same id");
    }

    @Test
    void noRefusalStopsAServerThatHasServed() {
        hasServed = true;

        acceptance.refused(2, PeerMessage.Purpose.JOIN, sameId);
        acceptance.refused(3, PeerMessage.Purpose.JOIN, sameId);

        assertThat(halts).isEmpty();
    }
}
