package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftView;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The voters 1 and 2 have started from old copies. Server 3 has become an observer. */
final class RollbackTest {
    private static final long CLUSTER = 7;
    private static final LogPosition BEST = new LogPosition(3, 36);
    private static final LogMembership MEMBERS = LogMembership.of(Scenario.lines("1 2 3:observer"), BEST);
    private static final Optional<Rollback> BEGUN = Optional.of(new Rollback(BEST, 50));
    private static final ServerRecord OLD_COPY =
            ServerRecord.EMPTY.with(Condition.OUTDATED, "old").edited(draft -> draft.membership = MEMBERS);

    @Test
    void aSecondRollbackToTheSameCopiesContinuesInALaterTerm() {
        assertThat(decide(OLD_COPY, 3, Optional.empty(), 111_000).orElseThrow().termMin())
                .isEqualTo(1_114);
        assertThat(decide(OLD_COPY, 3, Optional.empty(), 171_000).orElseThrow().termMin())
                .isEqualTo(1_174);
    }

    @Test
    void aVoterThatDecidesLaterTakesTheTermOfTheFirst() {
        assertThat(decide(OLD_COPY, 1_114, BEGUN, 222_000).orElseThrow().termMin())
                .isEqualTo(1_114);
    }

    @Test
    void aVoterWithoutItsRecordFollowsARollbackThatHasFencedAListedServer() {
        ServerRecord lost = ServerRecord.EMPTY.with(Condition.OUTDATED, "damaged");

        assertThat(decide(lost, 3, Optional.empty(), 0)).isEmpty();
        assertThat(decide(lost, 1_003, BEGUN, 0).orElseThrow().floor()).isEqualTo(BEST);
    }

    @Test
    void anObserverThatALaterLeaderHasAdmittedIsNotFencedForThatLeadersEntries() {
        ServerRecord sound = OLD_COPY.with(Condition.SOUND, "");

        assertThat(contradictionOfObserver(sound)).isPresent();
        assertThat(contradictionOfObserver(sound.edited(draft -> draft.termMin = 1_004)))
                .isEmpty();
    }

    private static Optional<ServerRecord> decide(
            ServerRecord record, long termOfPeer, Optional<Rollback> ofPeer, long nowMs) {
        LocalFacts facts = facts(2, BEST, nowMs);
        return new Recovery(record, facts, survey(record, facts, termOfPeer, ofPeer)).decide();
    }

    private static Optional<String> contradictionOfObserver(ServerRecord record) {
        return new Disputes(record, survey(record, facts(3, new LogPosition(3, 40), 0), 1_004, BEGUN)).contradiction();
    }

    private static LocalFacts facts(int self, LogPosition last, long nowMs) {
        return new LocalFacts(
                new AdmissionSettings(self, Scenario.lines("1 2 3"), Set.of()),
                new LocalFacts.Disk(LogContent.ENTRIES, last.term(), last, CLUSTER),
                CLUSTER,
                Optional.of(new RaftView(last.term(), last, last, MEMBERS, false, false)),
                Optional.empty(),
                nowMs,
                0);
    }

    /** Only server 1 answers. */
    private static Survey survey(ServerRecord record, LocalFacts facts, long term, Optional<Rollback> rollback) {
        ServerReport peer = new ServerReport(
                CLUSTER,
                rollback.isPresent() ? Phase.LEARNING : Phase.WAITING,
                ServerReport.Service.NOT_YET,
                ServerReport.Copy.LOG,
                new LogPosition(1, 1),
                term,
                false,
                MEMBERS,
                rollback,
                Optional.empty(),
                false);
        return new Survey(
                facts.settings(),
                ServerReport.of(AdmissionState.atStart(record, 100), facts),
                Map.of(1, new ProbeReply(peer, 0, false, false, false, "")),
                Set.of(2, 3));
    }
}
