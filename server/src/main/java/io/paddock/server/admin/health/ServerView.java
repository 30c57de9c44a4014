package io.paddock.server.admin.health;

import io.paddock.command.EnsembleFormat;
import io.paddock.server.admin.monitor.ServerMode;
import io.paddock.server.admin.status.MemberFigures.Member;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.process.ProductVersion;
import java.util.List;
import java.util.Optional;

/** Reads the answer of a member, in which each release fills other parts. */
record ServerView(Member member) {
    int id() {
        return member.id();
    }

    boolean answers() {
        return member.stats().isPresent();
    }

    ServerStats stats() {
        return member.stats().orElse(ServerStats.NONE);
    }

    private Optional<PeerReport> report() {
        return member.status().flatMap(PeerStatus::report);
    }

    boolean isStarting() {
        return member.status().isPresent()
                && report().map(found -> found.phase() == PeerReport.Phase.STARTING)
                        .orElse(true);
    }

    boolean hasLostData() {
        return report().map(found -> found.isLost() || found.isDamaged()).orElse(false);
    }

    /** Returns whether the server has a leader. The first release reports no role, so it counts when it runs. */
    boolean isServing() {
        return answers()
                && !isStarting()
                && !List.of(ServerStats.NO_ROLE, ServerMode.READ_ONLY.text())
                        .contains(stats().role().orElse(""));
    }

    /** Returns whether the server would count for a majority. */
    boolean canVote() {
        return member.isVoter()
                && answers()
                && !isStarting()
                && !report().map(PeerReport::isLost).orElse(false);
    }

    /** Returns what the server runs, unless it is silent or starts with an earlier release. */
    Optional<Release> release() {
        if (member.status().isEmpty()) {
            return answers()
                    ? Optional.of(new Release(ProductVersion.release(), EnsembleFormat.CURRENT))
                    : Optional.empty();
        }
        return member.status().flatMap(PeerStatus::release);
    }
}
