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
    void aVoterFollowsARollbackThatHasFencedTheOnlyServerWithItsOwnRemoval() {
        LogPosition removal = new LogPosition(3, 40);

        assertThat(decideNextToFencedVoter(removal, BEGUN).map(ServerRecord::floor))
                .contains(BEST);
        assertThat(decideNextToFencedVoter(removal, Optional.empty())).isEmpty();
        assertThat(decideNextToFencedVoter(new LogPosition(1_004, 40), BEGUN)).isEmpty();
    }

    /** By the logs of the others, server 3 still votes. */
    private static Optional<ServerRecord> decideNextToFencedVoter(LogPosition ofFenced, Optional<Rollback> ofPeer) {
        LogMembership all = LogMembership.of(Scenario.lines("1 2 3"), BEST);
        ServerRecord lost = ServerRecord.EMPTY.with(Condition.OUTDATED, "damaged");
        LocalFacts facts = facts(2, BEST, all, 0);
        Map<Integer, ProbeReply> replies = Map.of(
                1, reply(Phase.MEMBER, BEST, 1_003, all, ofPeer),
                3, reply(Phase.FENCED, ofFenced, ofFenced.term(), MEMBERS, Optional.empty()));
        return new Recovery(lost, facts, survey(lost, facts, replies)).decide();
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
        LocalFacts facts = facts(2, BEST, MEMBERS, nowMs);
        return new Recovery(record, facts, survey(record, facts, termOfPeer, ofPeer)).decide();
    }

    private static Optional<String> contradictionOfObserver(ServerRecord record) {
        return new Disputes(record, survey(record, facts(3, new LogPosition(3, 40), MEMBERS, 0), 1_004, BEGUN))
                .contradiction();
    }

    private static LocalFacts facts(int self, LogPosition last, LogMembership members, long nowMs) {
        return new LocalFacts(
                new AdmissionSettings(self, Scenario.lines("1 2 3"), Set.of()),
                new LocalFacts.Disk(LogContent.ENTRIES, last.term(), last, CLUSTER),
                CLUSTER,
                Optional.of(new RaftView(last.term(), last, last, members, false, false, 0)),
                Optional.empty(),
                nowMs,
                0);
    }

    /** Only server 1 answers. */
    private static Survey survey(ServerRecord record, LocalFacts facts, long term, Optional<Rollback> rollback) {
        Phase phase = rollback.isPresent() ? Phase.LEARNING : Phase.WAITING;
        return survey(record, facts, Map.of(1, reply(phase, new LogPosition(1, 1), term, MEMBERS, rollback)));
    }

    private static Survey survey(ServerRecord record, LocalFacts facts, Map<Integer, ProbeReply> replies) {
        return new Survey(
                facts.settings(), ServerReport.of(AdmissionState.atStart(record, 100), facts), replies, Set.of(2, 3));
    }

    private static ProbeReply reply(
            Phase phase, LogPosition last, long term, LogMembership members, Optional<Rollback> rollback) {
        ServerReport report = new ServerReport(
                CLUSTER,
                phase,
                ServerReport.Service.NOT_YET,
                ServerReport.Copy.LOG,
                last,
                term,
                false,
                members,
                rollback,
                Optional.empty(),
                false,
                false);
        return new ProbeReply(report, 0, false, 0, false, false, "");
    }
}
