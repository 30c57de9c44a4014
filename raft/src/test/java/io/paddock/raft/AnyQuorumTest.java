package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.RaftLogBase;
import io.paddock.ratis.server.raftlog.segmented.Backlog;
import io.paddock.ratis.util.LifeCycle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three real servers, of which one has a stalled disk. */
@Timeout(180)
final class AnyQuorumTest {
    @TempDir
    private Path directory;

    private TestEnsemble ensemble;
    private TestNode leader;
    private TestNode follower;

    @BeforeEach
    void start() throws IOException {
        ensemble = TestEnsemble.steady(directory, LogLimits.USUAL).start();
        leader = ensemble.leader();
        follower = ensemble.follower();
        assertThat(leader.write("a")).isEqualTo(SubmitOutcome.APPLIED);
        ensemble.awaitEverywhere(List.of("a"));
        nodes().forEach(node -> Wait.until("service", node.raft()::isCurrent));
    }

    @AfterEach
    void close() throws IOException {
        nodes().forEach(node -> node.state().thaw());
        ensemble.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerAppliesAndReadsWithoutItsOwnDisk(boolean leads) throws Exception {
        TestNode slow = freeze(leads ? leader : follower);

        assertThat(leader.write("b")).isEqualTo(SubmitOutcome.APPLIED);
        slow.raft().readBarrier().get();

        assertThat(slow.state().entries()).containsExactly("a", "b");
        long applied = slow.state().applied().index();
        assertThat(slow.raft().view(members -> members).flushed().index()).isLessThan(applied);
        FutureTask<Long> durable = new FutureTask<>(() -> {
            slow.raft().awaitDurable(applied);
            return slow.raft().division().getRaftLog().getFlushIndex();
        });
        Thread store = new Thread(durable, "store");
        store.start();
        Wait.until("the store to wait", () -> store.getState() == Thread.State.TIMED_WAITING);
        slow.state().thaw();
        assertThat(durable.get()).isGreaterThanOrEqualTo(applied);
    }

    @Test
    void aLeaderWithAFullBacklogCommitsNoMoreAndResigns() {
        freeze(leader);
        String large = "x".repeat(1 << 20);

        int written = 0;
        while (written < 32 && leader.write(large) == SubmitOutcome.APPLIED) {
            written++;
        }

        assertThat(written).isBetween(8, 16);
        Wait.until("the stall", () -> leader.raft().stall().isPresent());
        RaftLog log = leader.raft().division().getRaftLog();
        assertThat(Backlog.commitLimit((RaftLogBase) log)).isEqualTo(log.getFlushIndex());
        leader.state().thaw();
        Wait.until("its end", () -> leader.raft().stall().isEmpty());
    }

    @Test
    void aServerThatStopsFirstWritesTheEntriesThatItHasApplied() throws Exception {
        freeze(follower);
        for (String entry : List.of("b", "c", "d", "e")) {
            assertThat(leader.write(entry)).isEqualTo(SubmitOutcome.APPLIED);
        }
        follower.raft().readBarrier().get();
        FutureTask<Void> stop = new FutureTask<>(() -> {
            follower.stop();
            return null;
        });

        new Thread(stop, "stop").start();
        Wait.until("the stop", () -> !follower.raft().isRunning());
        follower.state().thaw();
        stop.get();
        follower.state().persist();

        follower.start(StartMode.FOUNDING);
        assertThat(follower.raft().status().lastIndex())
                .isGreaterThanOrEqualTo(follower.state().applied().index());
    }

    @Test
    void aServerWhoseDiskStaysFrozenMustNotStoreItsState() throws Exception {
        freeze(follower);
        assertThat(leader.write("b")).isEqualTo(SubmitOutcome.APPLIED);
        follower.raft().readBarrier().get();

        assertThatThrownBy(follower::stop).isInstanceOf(IOException.class);

        follower.state().thaw();
        Wait.until("the end", () -> follower.raft().division().getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
    }

    @Test
    void readsWriteNothingAndOutliveALeader() throws Exception {
        long last = leader.raft().status().lastIndex();
        for (TestNode node : nodes()) {
            node.raft().readBarrier().get();
        }
        assertThat(leader.raft().status().lastIndex()).isEqualTo(last);

        leader.stop();
        follower.raft().readBarrier().get();

        assertThat(follower.raft().leader()).isNotEqualTo(OptionalInt.of(leader.id()));
    }

    @Test
    void aLeaderThatCannotRecordTheStartOfAPeerResigns() {
        leader.stallRecord();

        Wait.until(
                "another leader",
                () -> nodes().stream()
                        .anyMatch(node -> node != leader && node.raft().isLeaderReady()));

        assertThat(leader.raft().stall()).isEmpty();
    }

    private static TestNode freeze(TestNode slow) {
        slow.state().freeze();
        return slow;
    }

    private List<TestNode> nodes() {
        return List.of(ensemble.node(1), ensemble.node(2), ensemble.node(3));
    }
}
