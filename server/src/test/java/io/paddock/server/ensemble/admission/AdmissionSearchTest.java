package io.paddock.server.ensemble.admission;

import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.ALLOW_WIPED;
import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.BOOTSTRAP_NEEDS_ALL;
import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.RECONFIG;
import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.START_ALONE;
import static io.paddock.server.ensemble.admission.Event.anyLoss;
import static io.paddock.server.ensemble.admission.Event.backUp;
import static io.paddock.server.ensemble.admission.Event.configure;
import static io.paddock.server.ensemble.admission.Event.consent;
import static io.paddock.server.ensemble.admission.Event.crash;
import static io.paddock.server.ensemble.admission.Event.election;
import static io.paddock.server.ensemble.admission.Event.failedElection;
import static io.paddock.server.ensemble.admission.Event.loseLog;
import static io.paddock.server.ensemble.admission.Event.loseRecord;
import static io.paddock.server.ensemble.admission.Event.mark;
import static io.paddock.server.ensemble.admission.Event.partialCatchUp;
import static io.paddock.server.ensemble.admission.Event.partition;
import static io.paddock.server.ensemble.admission.Event.reconfig;
import static io.paddock.server.ensemble.admission.Event.recover;
import static io.paddock.server.ensemble.admission.Event.rejoin;
import static io.paddock.server.ensemble.admission.Event.restore;
import static io.paddock.server.ensemble.admission.Event.staleAnswer;
import static io.paddock.server.ensemble.admission.Event.stall;
import static io.paddock.server.ensemble.admission.Event.wipe;
import static io.paddock.server.ensemble.admission.Event.write;
import static io.paddock.server.ensemble.admission.Oracle.Limit.ALLOWED_WITH_DEPOSED_LEADER;
import static io.paddock.server.ensemble.admission.Oracle.Limit.BELIEVED_WRONG_LINES;
import static io.paddock.server.ensemble.admission.Oracle.Limit.OLD_COPY_WITHOUT_WITNESS;
import static io.paddock.server.ensemble.admission.Oracle.Limit.ROLLBACK_BY_FORMER_VOTERS;
import static io.paddock.server.ensemble.admission.Oracle.Limit.WIPED_WITHOUT_WITNESS;
import static io.paddock.server.ensemble.admission.Scenario.serving;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.ensemble.admission.ModelWorld.Sabotage;
import io.paddock.server.ensemble.admission.Oracle.Limit;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches small ensembles exhaustively for violations of the properties in docs/internals/admission.md. */
@Tag("long")
@Tag("search")
final class AdmissionSearchTest {
    private static final String FIRST_ALONE = "1@1*10 2@1*1 3@1*1";
    private static final String SECOND_ALONE = "1@1*1 2@1*10 3@1*1";
    private static final String THIRD_WEIGHTLESS = "1@1*1 2@1*1 3@2*0";

    /** A search, and exactly the limits that its runs can exceed. */
    record Scope(String name, Supplier<Search.Result> search, Set<Limit> limits) {
        @Override
        public String toString() {
            return name;
        }
    }

    @ParameterizedTest
    @MethodSource({"smallLosses", "smallChanges", "smallStandalones", "smallDecisions"})
    void thePropertiesHoldInSmallScopes(Scope scope) {
        assertThat(scope.search().get().limits()).isEqualTo(scope.limits());
    }

    @ParameterizedTest
    @MethodSource({"largeLosses", "largeChanges", "largeDecisions"})
    void thePropertiesHoldInLargeScopes(Scope scope) {
        assertThat(scope.search().get().limits()).isEqualTo(scope.limits());
    }

    @ParameterizedTest
    @MethodSource({"smallGroups", "largeGroups"})
    void thePropertiesHoldWithGroups(Scope scope) {
        assertThat(scope.search().get().limits()).isEqualTo(scope.limits());
    }

    @Test
    void aLearnerThatCampaignsBecomesASecondLeader() {
        Scenario start =
                grown().reconfig("2 3").then(wipe(), 1).prepare("1 2 3", 1).with(Sabotage.CAMPAIGN_BELOW_FLOOR);

        assertThatThrownBy(() -> start.search(
                        reconfig("1 2 3"), partialCatchUp().at(1), election().at(1)))
                .hasMessageContainingAll("two leaders acknowledge writes", "server 1 is elected by [1]");
    }

    @Test
    void aLearnerThatVotesBelowItsFloorLosesAWrite() {
        Scenario start = three().with(Sabotage.VOTE_BELOW_FLOOR);

        assertThatThrownBy(() -> start.search(write(), wipe().at(2), election().at(3)))
                .hasMessageStartingWith("property 1");
    }

    @Test
    void aLearnerThatForfeitsNoTermHelpsADeposedLeader() {
        Scenario start = three().with(Sabotage.KEEP_TERM);

        assertThatThrownBy(() ->
                        start.search(write().at(1), wipe().at(2), election().at(3)))
                .hasMessageStartingWith("property 1");
    }

    @Test
    void anOldCopyThatVotesWithoutConfirmationLosesAWrite() {
        Scenario start = three().then(backUp(), 2).then(mark(), 2).with(Sabotage.SKIP_CONFIRMATION);

        assertThatThrownBy(() -> start.search(write(), restore(), election().at(3)))
                .hasMessageStartingWith("property 1");
    }

    @Test
    void aLearnerThatNeverVotesLeavesTwoVotersWithoutALeader() {
        Scenario start = serving("1 2").with(Sabotage.NEVER_VOTE_AS_LEARNER);

        assertThatThrownBy(() -> start.search(wipe())).hasMessageStartingWith("property 2");
    }

    /** The stalled server is the leader, the one that is wiped, or the other witness. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void unflushedEntriesAndAWipeLoseNoWrite(int stalled) {
        Search.Result result = three().search(stall().at(stalled), write().at(1), crash().at(stalled), wipe().at(2));

        assertThat(result.limits()).isEmpty();
    }

    @Test
    void unflushedEntriesThatALeaderCountsAreLostWithAWipe() {
        Scenario start = three().with(Sabotage.COUNT_UNFLUSHED);

        assertThatThrownBy(() -> start.search(stall().at(1), write().at(1), crash().at(1), wipe().at(2)))
                .hasMessageStartingWith("property 1");
    }

    private static Scope scope(String name, Supplier<Search.Result> search, Limit... limits) {
        return new Scope(name, search, Set.of(limits));
    }

    private static Scenario three() {
        return serving("1 2 3", RECONFIG);
    }

    private static Scenario grown() {
        return serving("1", RECONFIG).reconfig("1 2 3", 2, 3);
    }

    private static Scenario copiedInTurn(String roster) {
        return serving(roster)
                .then(backUp(), 1)
                .write()
                .then(backUp(), 2)
                .write()
                .then(backUp(), 3)
                .write();
    }

    static List<Scope> smallLosses() {
        return List.of(
                scope(
                        "one founder",
                        () -> new Scenario("1").search(crash(), anyLoss(), consent(ALLOW_WIPED)),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "founders with an observer",
                        () -> new Scenario("1 2:observer").search(crash(), anyLoss()),
                        WIPED_WITHOUT_WITNESS),
                scope("a loss among three", () -> three().search(anyLoss(), write())),
                scope(
                        "old copies of two",
                        () -> copiedInTurn("1 2 3")
                                .search(restore().at(1), restore().at(2))),
                scope(
                        "old copies and an observer",
                        () -> copiedInTurn("1 2 3:observer")
                                .search(restore().at(1), restore().at(2))),
                scope(
                        "a late observer",
                        () -> serving("1 2 3:observer")
                                .then(backUp(), 1, 2)
                                .write()
                                .stop(3)
                                .then(restore(), 1, 2)
                                .search(rejoin().at(3)),
                        OLD_COPY_WITHOUT_WITNESS));
    }

    static List<Scope> smallDecisions() {
        return List.of(
                scope(
                        "startAlone",
                        () -> three().then(configure("1:standalone"), 1)
                                .search(
                                        consent(START_ALONE).at(1),
                                        crash(),
                                        partition().at(1))),
                scope("an order", () -> three().retire(3).then(wipe(), 2).search(recover("1 2"), crash(), write())),
                scope(
                        "an order in an outage",
                        () -> three().stop(1).search(recover("1 2 3").at(2), rejoin())),
                scope(
                        "a crash in a branch",
                        () -> serving("1 2")
                                .then(loseLog(), 1, 2)
                                .then(consent(ALLOW_WIPED), 1, 2)
                                .search(crash())),
                scope(
                        "an allowed wipe",
                        () -> three().then(failedElection(), 3)
                                .then(wipe(), 2)
                                .then(consent(ALLOW_WIPED), 2)
                                .search(partition().at(2)),
                        ALLOWED_WITH_DEPOSED_LEADER),
                scope(
                        "startAlone is left",
                        () -> serving("1 2")
                                .then(wipe(), 2)
                                .then(configure("1:standalone"), 1)
                                .then(consent(START_ALONE), 1)
                                .start(1)
                                .prepare("1 2", 1, 2)
                                .search(configure("1:standalone", START_ALONE).at(1), crash(), write())));
    }

    static List<Scope> smallChanges() {
        return List.of(
                scope(
                        "growth from two",
                        () -> serving("1 2", RECONFIG)
                                .prepare("1 2 3", 3)
                                .search(reconfig("1 2 3"), wipe().or(crash()))),
                scope("shrinking to one", () -> three().search(reconfig("1"), wipe().or(crash()))),
                scope(
                        "a copy from before growth",
                        () -> serving("1", RECONFIG)
                                .then(backUp(), 1)
                                .reconfig("1 2 3", 2, 3)
                                .search(restore()),
                        OLD_COPY_WITHOUT_WITNESS),
                scope(
                        "another ensemble",
                        () -> three().withForeignLeader(4, "1 2 4")
                                .then(configure("1 2 3 4"), 2)
                                .search(anyLoss().at(2), partition().at(2))),
                scope(
                        "a foreign single server",
                        () -> three().withForeignLeader(4, "4")
                                .then(configure("1 2 3 4"), 2)
                                .search(anyLoss().at(2), partition().at(2)),
                        BELIEVED_WRONG_LINES),
                scope(
                        "a learner loses its record",
                        () -> grown().then(wipe(), 1)
                                .settle()
                                .admit(1)
                                .search(
                                        partialCatchUp().at(1),
                                        loseRecord().at(1),
                                        election().at(1))),
                scope(
                        "a deposed leader leaves",
                        () -> three().search(reconfig("3"), election().at(2))));
    }

    static List<Scope> smallStandalones() {
        return List.of(
                scope(
                        "growth from standalone",
                        () -> serving("1:standalone")
                                .then(configure("1 2"), 1, 2)
                                .search(wipe(), crash(), write()),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "growth from standalone to three",
                        () -> serving("1:standalone")
                                .write()
                                .prepare("1 2 3", 1)
                                .then(configure("1 2 3", BOOTSTRAP_NEEDS_ALL), 2, 3)
                                .search(wipe().or(crash()), write()),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "unused standalone servers",
                        () -> new Scenario("1 2 3")
                                .withUnusedStandalone(1, 2, 3)
                                .search(crash())),
                scope(
                        "growth next to unused standalone servers",
                        () -> serving("1:standalone")
                                .write()
                                .prepare("1 2 3", 1)
                                .then(configure("1 2 3", BOOTSTRAP_NEEDS_ALL), 2, 3)
                                .withUnusedStandalone(2, 3)
                                .search(crash(), write())),
                scope(
                        "an unused copy returns to its ensemble",
                        () -> three().stop(2)
                                .then(wipe(), 2)
                                .withUnusedStandalone(2)
                                .search(crash(), write())),
                scope(
                        "growth is taken back",
                        () -> serving("1:standalone")
                                .write()
                                .prepare("1 2", 1)
                                .then(configure("1 2"), 2)
                                .search(configure("1:standalone").at(1), crash(), write())));
    }

    static List<Scope> largeLosses() {
        return List.of(
                scope("two founders", () -> new Scenario("1 2").search(crash(), anyLoss()), WIPED_WITHOUT_WITNESS),
                scope("three founders", () -> new Scenario("1 2 3").search(crash().at(1))),
                scope("a founder is wiped", () -> new Scenario("1 2 3").search(wipe().at(1))),
                scope("a loss among two", () -> serving("1 2").search(anyLoss(), write(), crash())),
                scope("two losses among two", () -> serving("1 2").search(anyLoss(), anyLoss()), WIPED_WITHOUT_WITNESS),
                scope("a wipe and a crash", () -> three().search(wipe().at(2), write(), crash())),
                scope(
                        "a wipe and a deposed leader",
                        () -> three().search(
                                        wipe().at(2),
                                        write(),
                                        election(),
                                        partition().at(2))),
                scope(
                        "stale answers",
                        () -> three().search(
                                        wipe().at(2),
                                        write().at(1),
                                        election().at(3),
                                        staleAnswer().at(2))),
                scope("two wipes", () -> three().search(wipe(), wipe())),
                scope("an old copy", () -> three().then(backUp(), 2).write().search(restore(), write(), crash())),
                scope(
                        "a recent copy",
                        () -> three().search(backUp().at(2), restore(), write(), election()),
                        OLD_COPY_WITHOUT_WITNESS),
                scope(
                        "copies among two",
                        () -> serving("1 2").search(backUp(), restore(), mark(), write(), crash()),
                        OLD_COPY_WITHOUT_WITNESS),
                scope(
                        "old copies of all",
                        () -> copiedInTurn("1 2 3").then(restore(), 1, 2, 3).search(crash().or(partition())),
                        OLD_COPY_WITHOUT_WITNESS),
                scope(
                        "five voters",
                        () -> serving("1 2 3 4 5")
                                .retire(5)
                                .search(wipe().at(2), write().at(1), partition().at(2))),
                scope("a failed election", () -> three().search(failedElection().at(3), wipe().at(2), write())));
    }

    static List<Scope> largeDecisions() {
        return List.of(
                scope(
                        "all logs are lost",
                        () -> three().stop(1)
                                .write()
                                .then(loseLog(), 1, 2, 3)
                                .then(consent(ALLOW_WIPED), 1, 2, 3)
                                .search()),
                scope(
                        "two allowed wipes",
                        () -> three().then(wipe(), 2, 3)
                                .then(consent(ALLOW_WIPED), 2, 3)
                                .search(crash().at(1)),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "allowWipedServer is left",
                        () -> serving("1 2 3", ALLOW_WIPED)
                                .search(
                                        wipe().at(2),
                                        election(),
                                        write(),
                                        partition().at(2))));
    }

    static List<Scope> largeChanges() {
        return List.of(
                scope(
                        "growth from one",
                        () -> serving("1", RECONFIG).prepare("1 2", 2).search(reconfig("1 2"), anyLoss(), crash()),
                        WIPED_WITHOUT_WITNESS),
                scope("removal of the leader", () -> three().search(reconfig("2 3"), wipe().or(crash()))),
                scope(
                        "a copy of a former voter",
                        () -> serving("1 2", RECONFIG)
                                .then(backUp(), 1)
                                .write()
                                .reconfig("1")
                                .prepare("1 3", 3)
                                .reconfig("3")
                                .search(restore()),
                        ROLLBACK_BY_FORMER_VOTERS),
                scope(
                        "a replacement",
                        () -> three().retire(2).prepare("1 3 4", 4).search(reconfig("1 3 4"), wipe().or(crash()))),
                scope(
                        "adding again",
                        () -> grown().reconfig("2 3")
                                .then(wipe(), 1)
                                .then(configure("1 2 3", RECONFIG), 1)
                                .search(
                                        reconfig("1 2 3"),
                                        partialCatchUp().at(1),
                                        crash().or(loseRecord()).at(1),
                                        partition().at(1))),
                scope(
                        "outdated lines",
                        () -> grown().search(
                                        anyLoss().at(1),
                                        partialCatchUp().at(1),
                                        partition().at(1)),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "removed servers return",
                        () -> three().stop(3)
                                .reconfig("1")
                                .then(wipe(), 2)
                                .search(partition().at(2, 3), reconfig("1 2"), partialCatchUp())),
                scope(
                        "a wipe after a replacement",
                        () -> three().stop(3)
                                .reconfig("1 3 4", 4)
                                .retire(2)
                                .search(wipe().at(1), partition().at(1))));
    }

    static List<Scope> smallGroups() {
        return List.of(
                scope(
                        "a loss with a quorum of one",
                        () -> serving(FIRST_ALONE).search(anyLoss().at(1, 2), write())),
                scope(
                        "a copy from before new weights",
                        () -> serving(FIRST_ALONE, RECONFIG)
                                .then(backUp(), 1)
                                .reconfig(SECOND_ALONE)
                                .search(restore()),
                        OLD_COPY_WITHOUT_WITNESS));
    }

    static List<Scope> largeGroups() {
        return List.of(
                scope(
                        "founders with weights",
                        () -> new Scenario("1@1*10 2@1*1").search(crash(), anyLoss()),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "a loss with weight 0",
                        () -> serving(THIRD_WEIGHTLESS)
                                .search(anyLoss().at(2, 3), write(), election().at(3))),
                scope(
                        "a quorum of one is wiped",
                        () -> serving(FIRST_ALONE)
                                .then(wipe(), 1)
                                .search(
                                        consent(ALLOW_WIPED).at(1),
                                        partition().at(1),
                                        partition().at(1)),
                        WIPED_WITHOUT_WITNESS),
                scope(
                        "the weight moves",
                        () -> serving(FIRST_ALONE, RECONFIG)
                                .search(
                                        reconfig(SECOND_ALONE),
                                        wipe().or(crash()).or(election()))),
                scope(
                        "groups begin",
                        () -> three().search(
                                        reconfig(SECOND_ALONE),
                                        wipe().or(crash()).or(election()))),
                scope(
                        "groups end",
                        () -> serving(THIRD_WEIGHTLESS, RECONFIG).search(reconfig("1 2 3"), wipe().or(crash()))),
                scope(
                        "old copies with weight 0",
                        () -> copiedInTurn(THIRD_WEIGHTLESS)
                                .search(restore().at(1), restore().at(2))),
                scope(
                        "three groups",
                        () -> serving("1@1*1 2@2*2 3@2*1 4@3*1")
                                .search(wipe().at(2), write().at(1), partition().at(2))));
    }
}
