package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ReleasedBuild;
import org.junit.jupiter.api.Test;

/** Releases are built from the history of the repository, once for all tests. */
final class ReleasedBuildTest {

    @Test
    void thePreviousReleaseHasItsServerAndItsLibraries() throws Exception {
        ReleasedBuild previous = ReleasedBuild.of(ReleasedBuild.PREVIOUS);

        assertThat(previous.classPath())
                .contains("/releases/" + ReleasedBuild.PREVIOUS + "/", "paddock-server-", "rocksdbjni-");
    }
}
