package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An observer has the entries 0 to 9 of term 1, and has applied those up to 5. */
final class ContradictedObserverTest {
    private static final LogPosition APPLIED = new LogPosition(1, 5);

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(longs = {3, 5})
    void aLeaderThatLacksAnAppliedEntryIsReported(long last) throws IOException {
        try (PlayedEnsemble ensemble = observer(false);
                PlayedLeader second = new PlayedLeader(2, 2, index -> index < 3 ? 1 : 2, ensemble.node())) {
            second.append(last + 1, last, last);

            Wait.until("the report", () -> ensemble.node().contradictions().contains(APPLIED));
        }
    }

    @Test
    void aLeaderThatLacksAnAppliedEntryIsReportedAfterARestartToo() throws IOException {
        try (PlayedEnsemble ensemble = observer(true);
                PlayedLeader second = new PlayedLeader(2, 2, index -> index < 3 ? 1 : 2, ensemble.node())) {
            second.replicate(0, 12);

            assertThat(ensemble.node().contradictions()).contains(APPLIED);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatReplacesUncommittedEntriesIsNot(boolean restarts) throws IOException {
        try (PlayedEnsemble ensemble = observer(restarts);
                PlayedLeader second = new PlayedLeader(2, 2, index -> index <= 5 ? 1 : 2, ensemble.node())) {
            second.append(2, 4, 4);
            second.replicate(0, 12);

            assertThat(ensemble.node().contradictions()).isEmpty();
        }
    }

    @Test
    void aRemovedServerThatIsAddedAgainIsComparedLikeAnObserver() throws IOException {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS);
                PlayedLeader first = new PlayedLeader(1, 1, index -> 1, ensemble.node());
                PlayedLeader second = new PlayedLeader(2, 2, index -> index < 3 ? 1 : 2, ensemble.node())) {
            first.append(0, 9, APPLIED.index());
            first.appendMembers(10, ensemble.members().subList(0, 2));
            Wait.until("the entries to be applied", () -> ensemble.node().raft().appliedIndex() == APPLIED.index());
            ensemble.node().state().persist();
            ensemble.node().stop();
            ensemble.node().start(StartMode.JOINING);

            second.replicate(0, 12);

            assertThat(ensemble.node().contradictions()).contains(APPLIED);
        }
    }

    private PlayedEnsemble observer(boolean restarts) throws IOException {
        PlayedEnsemble ensemble = PlayedEnsemble.withObserver(directory, 3);
        try (PlayedLeader first = new PlayedLeader(1, 1, index -> 1, ensemble.node())) {
            first.append(0, 9, APPLIED.index());
        }
        Wait.until(
                "the entries to be applied",
                () -> ensemble.node().raft().status().appliedIndex() == APPLIED.index());
        if (restarts) {
            ensemble.node().state().persist();
            ensemble.node().stop();
            ensemble.node().start(StartMode.FOUNDING);
        }
        return ensemble;
    }
}
