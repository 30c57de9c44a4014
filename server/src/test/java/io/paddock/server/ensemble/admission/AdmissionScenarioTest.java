package io.paddock.server.ensemble.admission;

import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.ALLOW_WIPED;
import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.BOOTSTRAP_NEEDS_ALL;
import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.RECONFIG;
import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.START_ALONE;
import static io.paddock.server.ensemble.admission.Event.backUp;
import static io.paddock.server.ensemble.admission.Event.configure;
import static io.paddock.server.ensemble.admission.Event.consent;
import static io.paddock.server.ensemble.admission.Event.corruptLog;
import static io.paddock.server.ensemble.admission.Event.loseLog;
import static io.paddock.server.ensemble.admission.Event.loseRecord;
import static io.paddock.server.ensemble.admission.Event.loseStore;
import static io.paddock.server.ensemble.admission.Event.partialCatchUp;
import static io.paddock.server.ensemble.admission.Event.reconfig;
import static io.paddock.server.ensemble.admission.Event.rejoin;
import static io.paddock.server.ensemble.admission.Event.restore;
import static io.paddock.server.ensemble.admission.Event.wipe;
import static io.paddock.server.ensemble.admission.Scenario.serving;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogPosition;
import io.paddock.server.ensemble.admission.ModelServer.Status;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Single runs of the real rule in the model. The {@link Oracle} checks each step too. */
final class AdmissionScenarioTest {
    private static Scenario grown() {
        return serving("1", RECONFIG).reconfig("1 2 3", 2, 3);
    }

    @Test
    void aServerThatReplaysItsTimeAsTheOnlyVoterDoesNotElectItself() {
        Scenario run = grown().reconfig("2 3").then(wipe(), 1).prepare("1 2 3", 1);

        run.then(reconfig("1 2 3"), run.leader())
                .then(partialCatchUp(), 1)
                .stop(2, 3)
                .start(1);

        assertThat(run.server(1).logMembership().quorum().voters()).containsExactly(1);
        assertThat(run.servingIds()).isEmpty();
        assertThat(run.start(2, 3).servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void aFormerStandaloneServerThatRestartsWhileItCatchesUpJoins() {
        Scenario run = serving("1:standalone")
                .prepare("1", 1)
                .reconfig("1 2 3", 2, 3)
                .then(wipe(), 1)
                .settle();

        run.admit(1).then(partialCatchUp(), 1).start(1);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void aFormerStandaloneServerServesOnlyWithAQuorumOfItsLines() {
        Scenario run = serving("1:standalone").write().then(configure("1 2 3"), 1, 2, 3);

        assertThat(run.start(1).servingIds()).isEmpty();
        assertThat(run.start(2).servingIds()).containsExactly(1, 2);
        assertThat(run.start(3).servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void aFormerStandaloneServerWithReconfigHasAllListedServers() {
        Scenario run = serving("1:standalone").prepare("1 2 3 4:observer", 1).prepare("1 2 3 4:observer", 2, 3, 4);

        assertThat(run.servingIds()).containsExactly(1, 2, 3, 4);
        assertThat(run.server(1).logMembership().quorum().voters()).containsExactly(1, 2, 3);
    }

    @Test
    void aFormerStandaloneServerDoesNotServeNextToAnother() {
        Scenario run = serving("1:standalone").then(configure("1 2 3"), 1).start(1);

        run.withForeignLeader(2, "2").start(1);

        assertThat(run.server(1).serves()).isFalse();
    }

    @Test
    void aFormerStandaloneServerThatListsOnlyItselfServesAtOnceWithItsClusterId() {
        Scenario run = serving("1:standalone").write();
        long clusterId = run.server(1).clusterId();

        assertThat(run.prepare("1", 1).servingIds()).containsExactly(1);
        assertThat(run.server(1).clusterId()).isEqualTo(clusterId);
    }

    @Test
    void aFormerStandaloneServerDoesNotStartAsAnObserver() {
        Scenario run = serving("1:standalone").prepare("1:observer 2 3", 1);

        assertThat(run.server(1).status).isEqualTo(Status.OFF);
        assertThat(run.then(configure("1:standalone"), 1).start(1).servingIds()).containsExactly(1);
    }

    @Test
    void aFormerStandaloneServerCanGiveUpItsLinesUntilItHasLed() {
        Scenario run = serving("1:standalone").write().prepare("1 2 3 4 5", 1).prepare("1 2 3 4 5", 2);
        assertThat(run.servingIds()).isEmpty();
        assertThat(run.then(configure("1:standalone"), 1).start(1).servingIds()).containsExactly(1);

        assertThat(run.prepare("1 2 3", 1).servingIds()).containsExactly(1, 2);
        run.stop(2);

        assertThat(run.then(configure("1:standalone"), 1).start(1).server(1).status)
                .isEqualTo(Status.OFF);
    }

    @Test
    void aLearnerThatLosesItsRecordDoesNotRollBackToItsTimeAsTheOnlyVoter() {
        Scenario run = grown().then(wipe(), 1)
                .settle()
                .admit(1)
                .then(partialCatchUp(), 1)
                .then(partialCatchUp(), 1);

        run.then(loseRecord(), 1).stop(2, 3).start(1);

        assertThat(run.phase(1)).isEqualTo(Phase.WAITING);
        assertThat(run.start(2, 3).servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void restoredSnapshotsOfAllVotersContinueFromTheNewestAndReportIt() {
        Scenario run = serving("1 2 3")
                .then(backUp(), 1)
                .write()
                .then(backUp(), 2)
                .write()
                .then(backUp(), 3);
        LogPosition newest = run.server(3).log.last();

        run.write().then(restore(), 1, 2, 3).start(1, 2, 3);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
        assertThat(run.leader()).isEqualTo(3);
        assertThat(IntStream.of(1, 2)
                        .mapToObj(id -> run.server(id).stored.rollback())
                        .flatMap(Optional::stream))
                .extracting(Rollback::from)
                .containsOnly(newest);
    }

    @Test
    void aLateObserverThatWasNotRestoredGoesOutOfServiceAlone() {
        Scenario run =
                serving("1 2 3 4:observer").then(backUp(), 1, 2, 3).write().stop(4);
        ModelLog ofObserver = run.server(4).log;

        run.then(restore(), 1, 2, 3).start(1, 2, 3).write().start(4);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
        assertThat(run.phase(4)).isEqualTo(Phase.FENCED);
        assertThat(run.server(4).log).isEqualTo(ofObserver);
        assertThat(run.then(rejoin(), 4).settle().servingIds()).containsExactly(1, 2, 3, 4);
    }

    @Test
    void votersWithoutRecordsDoNotWaitForAListedServerThatAnEarlierRollbackHasFenced() {
        Scenario run = serving("1 2 3", RECONFIG)
                .reconfig("1 2 3:observer")
                .then(backUp(), 1, 2)
                .write()
                .stop(3);
        run.then(restore(), 1, 2).start(1, 2).write().start(3);
        assertThat(run.phase(3)).isEqualTo(Phase.FENCED);

        run.then(loseRecord(), 1, 2).prepare("1 2 3", 1, 2);

        assertThat(run.servingIds()).containsExactly(1, 2);
    }

    @Test
    void aRemovedServerKeepsItsNewerLogWhenARollbackMakesItAVoterAgain() {
        Scenario run = serving("1 2 3", RECONFIG).then(backUp(), 2, 3).write().reconfig("2 3");
        ModelLog newest = run.server(1).log;

        run.then(restore(), 2, 3).admit(2).admit(3).stop(1).start(2, 3).start(1);

        assertThat(run.servingIds()).containsExactly(2, 3);
        assertThat(run.server(1).log).isEqualTo(newest);
    }

    @Test
    void aReplacedFollowerServesOnlyWhenTheLeaderCanBeReplacedToo() {
        Scenario run = serving("1 2 3").write().then(wipe(), 2).admit(2).then(partialCatchUp(), 2);
        assertThat(run.servingIds()).containsExactly(1, 3);

        run.settle().then(wipe(), 1).start(1);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void aWipedServerWithOutdatedLinesFindsTheAddedVoter() {
        Scenario run = serving("1 2 3", RECONFIG).reconfig("1 3 4", 4).retire(2);

        run.then(wipe(), 1).start(1);

        assertThat(run.servingIds()).containsExactly(1, 3, 4);
    }

    @Test
    void aWipedFounderThatListsOnlyItselfJoinsTheGrownEnsemble() {
        Scenario run = grown().then(wipe(), 1).settle().start(1);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
        assertThat(run.server(1).store).isEqualTo(run.server(2).store);
    }

    @Test
    void aQuorumServesAlthoughOneOfItsServersHasMissedAReplacement() {
        Scenario run = serving("1 2 3", RECONFIG).stop(3).reconfig("1 3 4", 4).retire(1, 2);

        run.prepare("1 3 4", 3);

        assertThat(run.servingIds()).containsExactly(3, 4);
    }

    @Test
    void aQuorumServesAlthoughOneOfItsServersHasNeverHeardOfTheOther() {
        Scenario run = serving("1 2 3", RECONFIG).stop(3).reconfig("1 3 4", 4).retire(1, 2);

        run.start(3);

        assertThat(run.servingIds()).containsExactly(3, 4);
    }

    @Test
    void serversThatHaveAllLostTheirLogsContinueFromTheNewestStore() {
        Scenario run = serving("1 2 3").stop(1).write();
        ModelLog newest = run.server(2).store;
        assertThat(run.then(loseLog(), 1, 2, 3).start(1, 2, 3).servingIds()).isEmpty();

        run.then(consent(ALLOW_WIPED), 1, 2, 3).start(1, 2, 3);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
        assertThat(run.server(1).store.first(newest.size())).isEqualTo(newest);
    }

    @Test
    void serversThatWereWipedInTurnBeginAgainOnceThatIsAllowed() {
        Scenario run =
                serving("1 2 3").then(wipe(), 1, 2).start(1, 2).then(wipe(), 3).start(3);
        assertThat(run.servingIds()).isEmpty();

        run.then(consent(ALLOW_WIPED), 1, 2, 3).start(1, 2, 3);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void aRestartKeepsTheEvidenceAgainstAnOldCopyOfAnAddedServer() {
        Scenario run =
                serving("1 2", RECONFIG).reconfig("1 2 3", 3).then(backUp(), 3).start(3);
        run.stop(3).then(loseStore(), 2).start(2).stop(2).start(3).write();

        run.stop(1).then(restore(), 3).start(2, 3);

        assertThat(run.phase(3)).isEqualTo(Phase.WAITING);
        assertThat(run.start(1).servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void oneOfTwoVotersElectsTheOtherWhileItsPartialLogShowsThree() {
        Scenario run = serving("1 2 3", RECONFIG).reconfig("1 2").retire(3);

        run.then(wipe(), 2).admit(2).then(partialCatchUp(), 2).start(1);

        assertThat(run.servingIds()).containsExactly(1, 2);
    }

    @Test
    void anEmptyServerDoesNotFollowTheLeaderOfAnotherEnsemble() {
        Scenario run = serving("1 2 3").withForeignLeader(4, "1 2 4").then(configure("1 2 3 4"), 2);

        run.then(wipe(), 2).start(2);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
        assertThat(run.server(2).state.trusted()).containsOnly(1, 3);
    }

    @Test
    void aFounderThatListsOnlyItselfReplacesItsCorruptLog() {
        Scenario run = grown().then(corruptLog(), 1).start(1);

        assertThat(run.servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void anOrderThatLeavesOutAVoterWhichHasReturnedIsIgnored() {
        Scenario run = serving("1 2 3 4").stop(1, 2, 3, 4).start(1, 2);

        run.then(Event.recover("1"), 1).settle();

        assertThat(run.servingIds()).isEmpty();
        assertThat(run.start(3).servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void startAloneWorksOnlyOnce() {
        Scenario run = serving("1 2 3").then(wipe(), 2, 3).then(configure("1:standalone"), 1);
        assertThat(run.then(consent(START_ALONE), 1).start(1).servingIds()).containsExactly(1);
        run.prepare("1 2 3", 1).prepare("1 2 3", 2, 3).stop(2, 3);

        run.then(configure("1:standalone", START_ALONE), 1).start(1);

        assertThat(run.server(1).status).isEqualTo(Status.OFF);
    }

    @Test
    void startAloneDoesNotSplitARunningEnsemble() {
        Scenario run =
                serving("1 2 3").then(configure("1:standalone", START_ALONE), 1).start(1);

        assertThat(run.server(1).status).isEqualTo(Status.OFF);
        assertThat(run.servingIds()).containsExactly(2, 3);
    }

    @Test
    void newEnsembleNeedsAllWaitsForTheLastFounder() {
        Scenario run = new Scenario("1 2 3", BOOTSTRAP_NEEDS_ALL).start(1, 2);

        assertThat(run.servingIds()).isEmpty();
        assertThat(run.start(3).servingIds()).containsExactly(1, 2, 3);
        assertThat(new Scenario("1 2 3").start(1, 2).servingIds()).containsExactly(1, 2);
    }

    @Test
    void newEnsembleNeedsAllWaitsForEqualLines() {
        Scenario run =
                new Scenario("1 2 3", BOOTSTRAP_NEEDS_ALL).then(configure("1 2 3:observer", BOOTSTRAP_NEEDS_ALL), 3);

        assertThat(run.start(1, 2, 3).servingIds()).isEmpty();
    }
}
