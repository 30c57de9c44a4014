package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.util.List;

/** An earlier release that servers of {@code bin/soak} can run. */
record Release(String version, String commit) {
    private static final List<Release> ALL = List.of(
            new Release("0.1.0", ReleasedBuild.FIRST),
            new Release("0.2.0", ReleasedBuild.SECOND),
            new Release("0.3.0", ReleasedBuild.THIRD),
            new Release("0.4.0", ReleasedBuild.FOURTH),
            new Release("0.5.0", ReleasedBuild.FIFTH),
            new Release("0.6.0", ReleasedBuild.SIXTH));

    /** The newest one. */
    static final Release PREVIOUS = ALL.get(ALL.size() - 1);

    /** Returns the release with this version or commit. */
    static Release named(String name) {
        return ALL.stream()
                .filter(release -> release.version.equals(name) || release.commit.equals(name))
                .findFirst()
                .orElseThrow(() -> new UsageException("unknown release '" + name + "'; the releases are "
                        + String.join(", ", ALL.stream().map(Release::version).toList())));
    }

    boolean isFirst() {
        return commit.equals(ReleasedBuild.FIRST);
    }

    /** Returns whether an upgrade from this release may meet the fault. */
    boolean survives(FaultKind kind) {
        return !isFirst() || kind.suitsFirstRelease();
    }

    /** Returns its server, and builds it if necessary. */
    ReleasedBuild build() throws IOException, InterruptedException {
        return ReleasedBuild.of(commit);
    }
}
