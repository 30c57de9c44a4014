package io.paddock.raft;

import static io.paddock.raft.PlayedEnsemble.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.ratis.protocol.exceptions.ServerNotReadyException;
import io.paddock.ratis.server.impl.LeaderStateImpl;
import io.paddock.ratis.server.impl.RaftServerImpl;
import io.paddock.ratis.server.leader.FollowerInfo;
import io.paddock.ratis.server.protocol.TermIndex;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server's role or term changes between two steps of one of its threads. Server 3 is real; the test plays the others.
 */
@Timeout(120)
final class RoleChangeTest {

    private static final TermIndex LAST = TermIndex.valueOf(1, 1);

    @TempDir
    private Path directory;

    private static RaftServerImpl server(PlayedEnsemble ensemble) {
        return (RaftServerImpl) ensemble.node().raft().division();
    }

    private PlayedEnsemble started() throws Exception {
        PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS);
        ensemble.peer(1)
                .append(1, null, -1, ensemble.members(1, 0), write(1, 1, "a"))
                .get(30, TimeUnit.SECONDS);
        return ensemble;
    }

    @Test
    void anElectionThatHasEndedDoesNotMakeALeaderOfALaterTerm() throws Exception {
        try (PlayedEnsemble ensemble = started()) {
            assertThat(ensemble.peer(1).transferLeadership(LAST)).isTrue();
            RaftServerImpl server = server(ensemble);
            assertThat(server.getInfo().isCandidate()).isTrue();

            // This thread does not run the current election, in which no server has voted.
            server.changeToLeader();

            assertThat(server.getInfo().isLeader()).isFalse();
        }
    }

    @Test
    void anOldLeaderDoesNotSendTheCommitIndexOfItsSuccessor() throws Exception {
        try (PlayedEnsemble ensemble = started()) {
            Stream.of(1, 2).forEach(id -> new PlayedFollower(ensemble.peer(id)));
            assertThat(ensemble.peer(1).transferLeadership(LAST)).isTrue();
            Wait.until("the leader", () -> ensemble.node().raft().isLeaderReady());
            RaftServerImpl server = server(ensemble);
            LeaderStateImpl leader = server.getRole().getLeaderStateNonNull();
            FollowerInfo follower =
                    leader.getLogAppenders().findFirst().orElseThrow().getFollower();

            Supplier<Long> delayed = () -> {
                server.getState().updateCurrentTerm(3);
                return 5L;
            };
            FinalFields.set(leader, "readIndexSupplier", delayed);

            assertThatThrownBy(() -> leader.newAppendEntriesRequestProto(follower, List.of(), LAST, 1))
                    .hasMessageContaining("term 2 has ended");
        }
    }

    @Test
    void aServerThatCannotWriteItsVoteStops() throws Exception {
        try (PlayedEnsemble ensemble = started()) {
            Files.createDirectory(ensemble.node().settings().logDirectory().resolve("raft-meta.tmp"));

            assertThatThrownBy(() -> ensemble.peer(1).isGivenVote(2, LAST)).isInstanceOf(IOException.class);

            assertThat(ensemble.node().halts()).hasSize(1);
        }
    }

    @Test
    void aLateThreadOfAClosedRunDoesNotReplaceTheVoteOfTheNextRun() throws Exception {
        try (PlayedEnsemble ensemble = started()) {
            RaftServerImpl closed = server(ensemble);
            ensemble.node().stop();
            ensemble.node().start(StartMode.FOUNDING);
            assertThat(ensemble.peer(1).isGivenVote(2, LAST)).isTrue();

            Throwable refusal = catchThrowable(() -> closed.changeToFollowerAndPersistMetadata(2, false, "late"));
            ensemble.node().stop();
            ensemble.node().start(StartMode.FOUNDING);

            assertThat(ensemble.peer(2).isGivenVote(2, LAST)).isFalse();
            assertThat(refusal).isInstanceOf(ServerNotReadyException.class);
            assertThat(ensemble.node().halts()).isEmpty();
        }
    }

    @Test
    void closingWaitsForAThreadThatIsStillWritingTheVote() throws Exception {
        try (PlayedEnsemble ensemble = started()) {
            RaftServerImpl server = server(ensemble);
            FutureTask<Boolean> stop = new FutureTask<>(() -> {
                ensemble.node().stop();
                return true;
            });

            synchronized (server) {
                new Thread(stop, "test-stop").start();
                Wait.until("the end of the stop, or its wait", () -> stop.isDone() || isClosingBlocked());

                assertThat(stop.isDone()).isFalse();
            }
            assertThat(stop.get()).isTrue();
        }
    }

    /** Returns whether the thread that closes Ratis waits for a lock of this thread. */
    private static boolean isClosingBlocked() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .filter(thread -> thread.getThreadName().equals("raft-end"))
                .anyMatch(thread ->
                        thread.getLockOwnerId() == Thread.currentThread().threadId());
    }

    @Test
    void aServerThatHasNotVotedYetCanDoSoAfterARestart() throws Exception {
        try (PlayedEnsemble ensemble = started()) {
            assertThat(ensemble.peer(1).isGivenVote(2, TermIndex.valueOf(1, 0))).isFalse();
            ensemble.node().stop();
            ensemble.node().start(StartMode.FOUNDING);

            assertThat(ensemble.peer(2).isGivenVote(2, LAST)).isTrue();
        }
    }
}
