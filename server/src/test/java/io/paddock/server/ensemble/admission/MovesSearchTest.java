package io.paddock.server.ensemble.admission;

import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.RECONFIG;
import static io.paddock.server.ensemble.admission.Event.crash;
import static io.paddock.server.ensemble.admission.Event.election;
import static io.paddock.server.ensemble.admission.Event.partialCatchUp;
import static io.paddock.server.ensemble.admission.Event.reconfig;
import static io.paddock.server.ensemble.admission.Event.stall;
import static io.paddock.server.ensemble.admission.Event.wipe;
import static io.paddock.server.ensemble.admission.Event.write;
import static io.paddock.server.ensemble.admission.Moves.anyHost;
import static io.paddock.server.ensemble.admission.Moves.correctFile;
import static io.paddock.server.ensemble.admission.Moves.firstFile;
import static io.paddock.server.ensemble.admission.Moves.move;
import static io.paddock.server.ensemble.admission.Moves.moveAll;
import static io.paddock.server.ensemble.admission.Moves.writtenFile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ModelWorld.Sabotage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves servers in the model of admission, and checks the properties in docs/internals/admission.md#the-search. */
final class MovesSearchTest {
    private static final int RUNS = Integer.getInteger("paddock.moves.runs", 150);
    private static final int EVENTS = 8;

    @Test
    void randomMovesKeepTheProperties() {
        assertThat(IntStream.range(0, RUNS).filter(seed -> run(seed, Sabotage.NONE)))
                .as("runs that end in service")
                .hasSizeGreaterThan(RUNS / 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FOLLOW_LINES", "NEVER_ANNOUNCE"})
    void randomMovesShowAServerThatRestsOnItsFileOrItsLog(Sabotage sabotage) {
        assertThatThrownBy(() -> IntStream.range(0, RUNS).forEach(seed -> run(seed, sabotage)))
                .hasMessageContaining("property");
    }

    /** Returns whether the ensemble serves in the end. */
    private static boolean run(int seed, Sabotage sabotage) {
        Random random = new Random(31L * seed + 17);
        random.nextLong();
        String roster = random.nextInt(3) == 0 ? "1 2 3 4:observer" : "1 2 3";
        boolean isReconfigurable = random.nextBoolean();
        Scenario scenario = Scenario.moving(roster, options(isReconfigurable)).with(sabotage);
        List<Event> events = List.of(
                move(),
                move(),
                moveAll(),
                wipe(),
                firstFile(),
                correctFile(),
                anyHost(),
                crash(),
                election(),
                write(),
                isReconfigurable ? writtenFile() : move(),
                isReconfigurable ? reconfig("1 2").or(reconfig(roster)) : firstFile());
        try {
            return !scenario.walk(random, events, EVENTS).servingIds().isEmpty();
        } catch (AssertionError | RuntimeException violation) {
            throw new AssertionError("seed " + seed + ": " + violation.getMessage(), violation);
        }
    }

    private static Option[] options(boolean isReconfigurable) {
        return isReconfigurable ? new Option[] {RECONFIG} : new Option[0];
    }

    @Test
    void aFileFromBeforeAReconfigChangesNothing() {
        Scenario start = readded();

        assertThat(start.then(firstFile(), 1, 2).start(1, 2).servingIds()).containsExactly(1, 2, 3);
    }

    @Test
    void serversThatFollowTheirFilesLoseAMemberThatWasAddedElsewhere() {
        Scenario start = readded().with(Sabotage.FOLLOW_LINES);

        assertThatThrownBy(() -> start.then(firstFile(), 1, 2).start(1, 2))
                .hasMessageContaining("a member does not join the service");
    }

    /** Server 3 could be a copy whose original serves with server 1, on the other side of a partition. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMovedServerWaitsWhileItsOriginalCouldHaveAQuorum(boolean isReconfigurable) {
        Scenario scenario = Scenario.moving("1 2 3", options(isReconfigurable)).write();

        assertThat(scenario.stop(1).then(move(), 3).start(3).servingIds()).isEmpty();
        assertThat(scenario.start(1).servingIds()).containsExactly(1, 2, 3);
        assertThat(scenario.stop(1).start(3).servingIds()).containsExactly(2, 3);
    }

    /** After its pause, the original still takes itself for a follower of the current leader. */
    @Test
    void aServerDoesNotReturnToAnOriginalThatSeemsToServe() {
        Scenario scenario = Scenario.moving("1 2 3").write();
        ModelServer witness = scenario.server(2);
        ModelServer original = scenario.server(3);
        long copy = original.nowMs() + ModelServer.START_MS;
        ServerRecord record = witness.stored.with(witness.stored.counters().withStartOf(3, copy));
        ProbeReply reply = PeerAnswer.of(original.state, original.facts(Optional.empty(), copy), 2)
                .replyOf(3, record.counters());

        Step step = AdmissionRule.next(
                witness.state.with(record), witness.facts(Optional.empty(), copy), Map.of(3, reply), Set.of());

        assertThat(step.state().record().counters().starts()).containsEntry(3, copy);
    }

    /** The original has sent an entry to server 2, and can still flush and commit it after its pause. */
    @Test
    void theCopyOfALeaderElectsNobodyWhoLacksWhatItsOriginalHasSent() {
        Scenario scenario = Scenario.moving("1 2 3").write();
        scenario.then(stall(), 1).then(write(), 1).then(partialCatchUp(), 2);

        scenario.then(move(), 1).admit(1).ask(2, 3, 1, 2, 3, 1);

        AdmissionState copy = scenario.server(1).state;
        assertThat(copy.mayVoteFor(2, scenario.server(2).log.last())).isTrue();
        assertThat(copy.mayVoteFor(3, scenario.server(3).log.last())).isFalse();
        assertThat(scenario.settle().servingIds()).containsExactly(1, 2, 3);
    }

    /** Server 1 knows nothing of the copy. It could form a quorum with the original and 2, next to that of 3, 4 and the copy. */
    @Test
    void aMovedServerWaitsForEachVoterThatCouldCountItsOriginal() {
        Scenario scenario = Scenario.moving("1 2 3 4 5").write();

        assertThat(scenario.stop(1).then(move(), 5).start(5).servingIds()).containsExactly(2, 3, 4);
        assertThat(scenario.start(1).servingIds()).containsExactly(1, 2, 3, 4, 5);
    }

    @Test
    void aVoterThatIsAQuorumAloneCanMove() {
        Scenario scenario = Scenario.moving("1 2:observer").write();

        assertThat(scenario.then(move(), 1).start(1).servingIds()).containsExactly(1, 2);
    }

    private static Scenario readded() {
        Scenario removed = Scenario.moving("1 2 3", RECONFIG).reconfig("1 2");
        return removed.then(move(), 3).start(3).reconfig("1 2 3");
    }

    /** One server of the copy starts late, when the others have recorded their addresses and have restarted. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyOfTheEnsembleNeverConnectsToItsOriginal(boolean hasAnyHost) {
        for (boolean isReconfigurable : List.of(false, true)) {
            Scenario original = Scenario.moving("1 2 3", options(isReconfigurable));
            if (hasAnyHost) {
                original.then(anyHost(), 1, 2, 3).start(1, 2, 3);
            }

            Scenario copy = original.copiedElsewhere().start(1, 2).start(1, 2).then(wipe(), 3);

            assertThat(copy.start(3).servingIds()).containsExactly(1, 2, 3);
        }
    }
}
