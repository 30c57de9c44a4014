package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A wiped server reaches only the source of a branch, whose log has no entry under the new cluster ID. */
final class BranchSourceTest {
    private static final long BRANCH_TERM = 4;
    private static final List<RaftMember> LINES = Scenario.lines("1 2 3");

    @Test
    void aSourceThatHasCampaignedDoesNotVouchForTheOthers() {
        assertThat(decideWithSourceIn(BRANCH_TERM)).isPresent();
        assertThat(decideWithSourceIn(BRANCH_TERM + 1)).isEmpty();
    }

    private static Optional<ServerRecord> decideWithSourceIn(long term) {
        LogPosition last = new LogPosition(BRANCH_TERM, 9);
        ServerReport source = new ServerReport(
                7,
                Phase.MEMBER,
                ServerReport.Service.NOT_YET,
                ServerReport.Copy.LOG,
                last,
                term,
                false,
                LogMembership.of(LINES, last),
                Optional.empty(),
                Optional.of(new Branch(5, last, BRANCH_TERM)),
                false,
                false);
        AdmissionSettings settings = new AdmissionSettings(2, LINES, Set.of());
        LocalFacts facts = new LocalFacts(
                settings, LocalFacts.Disk.EMPTY, ClusterId.NONE, Optional.empty(), Optional.empty(), 100, 0);
        AdmissionState wiped = AdmissionState.atStart(ServerRecord.EMPTY, 100);
        Survey survey = new Survey(
                settings,
                ServerReport.of(wiped, facts),
                Map.of(1, new ProbeReply(source, 50, false, 0, false, false, "")),
                Set.of(3));
        return new Recovery(wiped.record(), facts, survey).decide();
    }
}
