package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftView;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The voters have rolled back to the log of server 3, which ends with its removal. It was added again later, which only
 * the records of the others show.
 */
final class UnelectableCopyTest {
    private static final long CLUSTER = 7;
    private static final LogPosition OLDER = new LogPosition(3, 36);
    private static final LogPosition REMOVAL = new LogPosition(3, 40);

    private final Map<Integer, ProbeReply> replies = new HashMap<>();
    private LogMembership later = members("1 2 3", new LogPosition(9_000, 90));

    @Test
    void theOthersContinueFromTheNextLog() {
        replies.put(3, restored(Phase.OUTSIDE, REMOVAL, "1 2"));

        assertThat(floorOfSecond()).contains(OLDER);
    }

    @Test
    void theOthersKeepALogWhoseServerCanBeElected() {
        replies.put(3, restored(Phase.MEMBER, REMOVAL, "1 2 3"));

        assertThat(floorOfSecond()).contains(REMOVAL);
    }

    @Test
    void theOthersKeepALogThatOneOfItsVotersMayHave() {
        replies.put(3, restored(Phase.OUTSIDE, REMOVAL, "1 2 4"));
        assertThat(floorOfSecond()).contains(REMOVAL);

        replies.put(4, restored(Phase.MEMBER, REMOVAL, "1 2 4"));
        assertThat(floorOfSecond()).contains(REMOVAL);
    }

    @Test
    void theOthersKeepALogThatTheirRollbackWouldNotFence() {
        LogPosition afterEarlierRollback = new LogPosition(5_000, 40);
        replies.put(3, restored(Phase.OUTSIDE, afterEarlierRollback, "1 2"));

        assertThat(floorOfSecond()).contains(afterEarlierRollback);
    }

    @Test
    void theOthersPassOverASecondSuchLog() {
        later = members("1 2 3 4", later.at());
        replies.put(3, restored(Phase.OUTSIDE, REMOVAL, "1 2 4"));
        replies.put(4, restored(Phase.FENCED, new LogPosition(3, 44), "1 2"));

        assertThat(floorOfSecond()).contains(OLDER);
    }

    /** Such a peer could lead before its next answer fences this server, and replace its entries. */
    @Test
    void thatServerFollowsNoPeerWhoseAnswerLacksItsEntries() {
        ServerRecord record = ServerRecord.EMPTY.with(Condition.SOUND, "").edited(draft -> {
            draft.clusterId = CLUSTER;
            draft.rollback = Optional.of(new Rollback(REMOVAL, 50));
        });
        replies.put(1, reply(Phase.LEARNING, OLDER, later, REMOVAL));
        replies.put(2, restored(Phase.MEMBER, REMOVAL, "1 2"));

        Step step =
                AdmissionRule.next(AdmissionState.atStart(record, 100), facts(3, REMOVAL, "1 2"), replies, Set.of());

        assertThat(step.state().trusted()).containsExactly(2);
    }

    private Optional<LogPosition> floorOfSecond() {
        replies.put(
                1, reply(Phase.LEARNING, OLDER, later, replies.get(3).report().last()));
        ServerRecord record =
                ServerRecord.EMPTY.with(Condition.OUTDATED, "old").edited(draft -> draft.membership = later);
        LocalFacts facts = facts(2, OLDER, "1 2 3");
        ServerReport own = ServerReport.of(AdmissionState.atStart(record, 100), facts);
        return new Recovery(record, facts, new Survey(facts.settings(), own, replies, Set.of()))
                .decide()
                .map(ServerRecord::floor);
    }

    private static LogMembership members(String servers, LogPosition at) {
        return LogMembership.of(Scenario.lines(servers), at);
    }

    private static LocalFacts facts(int self, LogPosition last, String servers) {
        return new LocalFacts(
                new AdmissionSettings(self, Scenario.lines("1 2 3"), Set.of()),
                new LocalFacts.Disk(LogContent.ENTRIES, last.term(), last, CLUSTER),
                CLUSTER,
                Optional.of(new RaftView(last.term(), last, last, members(servers, last), false, false, 0)),
                Optional.empty(),
                0,
                0);
    }

    private static ProbeReply restored(Phase phase, LogPosition last, String servers) {
        return reply(phase, last, members(servers, last), last);
    }

    private static ProbeReply reply(Phase phase, LogPosition last, LogMembership members, LogPosition chosen) {
        Rollback rollback = new Rollback(chosen, 50);
        ServerReport report = new ServerReport(
                CLUSTER,
                phase,
                ServerReport.Service.NOT_YET,
                ServerReport.Copy.LOG,
                last,
                rollback.term(),
                false,
                members,
                Optional.of(rollback),
                Optional.empty(),
                false,
                false);
        return new ProbeReply(report, 0, true, 0, false, false, "");
    }
}
