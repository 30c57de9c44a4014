package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.ReplacedLeader.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that are alive and send their heartbeats, but make no progress. */
@Timeout(300)
@Tag("long")
final class ProgressTest {

    private static final RaftTimeouts TIMEOUTS = new RaftTimeouts(2_500, 3_000, 50, 400);

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;
    private TestNode leader;
    private List<TestNode> others;
    private long term;

    private void start(int voters, int observers) throws IOException {
        start(voters, observers, LogLimits.USUAL);
    }

    private void start(int voters, int observers, LogLimits limits) throws IOException {
        ensemble = new TestEnsemble(directory, voters, observers, limits, TIMEOUTS).start();
        leader = ensemble.leader();
        others = ensemble.running().stream().filter(node -> node != leader).toList();
        ensemble.awaitEverywhere(RaftNodeTest.writeMany(leader, "x", 3));
        Wait.until(
                "all to serve",
                () -> others.stream().allMatch(node -> node.raft().isCurrent()));
        term = leader.raft().term();
    }

    @AfterEach
    void stop() throws IOException {
        ensemble.running().forEach(node -> node.state().release());
        ensemble.close();
    }

    private TestNode awaitSuccessor() {
        Wait.until("a successor", () -> successor().isPresent());
        return successor().orElseThrow();
    }

    private Optional<TestNode> successor() {
        return others.stream().filter(node -> node.raft().isLeaderReady()).findAny();
    }

    private static void awaitStall(TestNode node, Stall.Cause cause) {
        Wait.until(
                () -> "the stall " + cause + ", not " + node.raft().stall(),
                () -> node.raft()
                        .stall()
                        .filter(stall -> stall.cause() == cause)
                        .isPresent());
        Wait.until("the clients to leave", () -> node.state().events().contains("clients leave: " + cause.text()));
    }

    private void assertLeaderStays() {
        assertThat(leader.write("later")).isEqualTo(SubmitOutcome.APPLIED);
        assertThat(ensemble.running()).allMatch(node -> node.raft().term() == term);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderWhosePeerPortIsSilentIsReplacedWhileItsOwnClientsWrite(int voters) throws IOException {
        start(voters, 0);
        AtomicBoolean isWriting = new AtomicBoolean(true);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (isWriting.get() && leader.write("own") == SubmitOutcome.APPLIED) {
                // The logs grow all the time, so no follower is sure to have the longest.
            }
        });

        others.forEach(node -> node.state().writePath().silence(leader.id()));

        TestNode next = awaitSuccessor();
        isWriting.set(false);
        writer.join();
        assertThat(next.write("y")).isEqualTo(SubmitOutcome.APPLIED);
        assertThat(others)
                .flatMap(node -> node.raft().replacedLeader().stream().toList())
                .isNotEmpty()
                .allMatch(last -> last.server() == leader.id() && last.failure() == Failure.UNREACHABLE);
    }

    @Test
    void aVoterThatHasStartedWithASnapshotTransferHelpsToReplaceItsLeader() throws IOException {
        start(3, 0, TestEnsemble.SMALL);
        TestNode returning = others.get(0);
        returning.stop();
        SnapshotTest.writeUntilPurged(leader, 8);
        CompletableFuture<Void> fetching = new CompletableFuture<>();
        ensemble.useSources(id -> (server, target) -> {
            fetching.complete(null);
            return new CompletableFuture<>();
        });
        returning.start(StartMode.FOUNDING);
        fetching.join();

        others.forEach(node -> node.state().writePath().silence(leader.id()));

        assertThat(awaitSuccessor().write("y")).isEqualTo(SubmitOutcome.APPLIED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void idleVotersTryAWriteThemselvesAndReplaceALeaderThatSwallowsIt(boolean beginsAtObserver) throws IOException {
        start(3, 1);
        others.forEach(node -> node.state().writePath().swallowAt(leader.id()));

        (beginsAtObserver ? ensemble.node(4) : others.get(0))
                .state()
                .writePath()
                .write();

        TestNode next = awaitSuccessor();
        assertThat(next.raft().replacedLeader().map(ReplacedLeader::failure)).contains(Failure.NO_COMMITS);
        // Until the third voter has the new leader's entries, the replaced one is the only candidate.
        Wait.until(
                "the replaced leader to be passed over",
                () -> next.raft().successor().filter(id -> id != leader.id()).isPresent());
    }

    @Test
    void aFollowerThatAloneCannotReachTheLeaderStopsServingAndDeposesNobody() throws IOException {
        start(3, 0);
        TestNode sick = others.get(0);

        sick.state().writePath().silence(leader.id());

        awaitStall(sick, Stall.Cause.LEADER_LINK);
        assertThat(others.get(1).state().writePath().probes()).isPositive();
        assertLeaderStays();
        sick.state().writePath().heal();
        Wait.until(
                "it to serve again",
                () -> sick.raft().stall().isEmpty() && sick.raft().isCurrent());
    }

    @Test
    void aFollowerWhoseApplyThreadIsStuckStopsServing() throws IOException {
        start(3, 0);
        TestNode sick = others.get(0);
        sick.state().hold("y");

        assertThat(leader.write("y")).isEqualTo(SubmitOutcome.APPLIED);

        awaitStall(sick, Stall.Cause.APPLY);
        assertLeaderStays();
        Wait.until(
                "the leader to prefer the other one",
                () -> leader.raft().successor().equals(Optional.of(others.get(1).id())));
        sick.state().release();
        Wait.until(
                "it to serve again",
                () -> sick.raft().stall().isEmpty() && sick.raft().isCurrent());
    }

    @Test
    void aLeaderWhoseApplyThreadIsStuckResignsAndStopsServing() throws IOException {
        start(3, 0);
        leader.state().hold("y");

        var _ = leader.submit("y");

        assertThat(awaitSuccessor().write("z")).isEqualTo(SubmitOutcome.APPLIED);
        awaitStall(leader, Stall.Cause.APPLY);
    }

    @Test
    void aLeaderWhoseTimerIsStuckResignsAndStopsServing() throws IOException {
        start(3, 0);

        leader.state().writePath().stopTimer();

        assertThat(awaitSuccessor().write("z")).isEqualTo(SubmitOutcome.APPLIED);
        awaitStall(leader, Stall.Cause.OWN_THREADS);
    }
}
