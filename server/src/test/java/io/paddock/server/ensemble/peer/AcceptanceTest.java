package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptanceTest {

    private final RefusedException refusal = new RefusedException(new OtherVersionException(2).getMessage());
    private final List<String> halts = new ArrayList<>();
    private final Acceptance acceptance = new Acceptance(() -> 3, (reason, cause) -> halts.add(reason));

    @Test
    void aServerExitsOnceAMajorityHasRefusedItsRelease() {
        acceptance.refused(2, refusal);
        acceptance.refused(2, refusal);
        assertThat(halts).isEmpty();

        acceptance.refused(3, refusal);

        assertThat(halts).containsExactly("this release is too old or too new for the ensemble");
    }

    @Test
    void serversOfAnotherReleaseDoNotStopAnActiveMember() {
        acceptance.welcomed();

        acceptance.refused(2, refusal);
        acceptance.refused(3, refusal);

        assertThat(halts).isEmpty();
    }
}
