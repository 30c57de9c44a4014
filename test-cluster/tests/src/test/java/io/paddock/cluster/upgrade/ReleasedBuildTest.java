package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ReleasedBuild;
import org.junit.jupiter.api.Test;

/** Releases are built from the history of the repository, once for all tests. */
final class ReleasedBuildTest {

    @Test
    void theFirstReleaseHasItsServerAndItsLibraries() throws Exception {
        ReleasedBuild first = ReleasedBuild.of(ReleasedBuild.FIRST);

        assertThat(first.classPath()).contains("/releases/dacba5e/", "paddock-server-", "ratis-server-", "rocksdbjni-");
    }
}
