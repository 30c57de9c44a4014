package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.file.Files;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

/** The term or role of a server changes between two steps of one of its threads. */
class TestTermChange extends ScriptedServerBase {

    @Test
    void anEntryIsNotAcknowledgedAfterAVoteInALaterTerm() throws Exception {
        startAsFollower("abc");
        CountDownLatch votes = peers.holdVotes();
        Thread election = campaign();
        await(() -> election.getState() == Thread.State.TIMED_WAITING);

        FutureTask<Boolean> acknowledged = new FutureTask<>(() -> append("b", 2, FIRST, 0, entry(2, 1)));
        new Thread(acknowledged).start();
        await(() -> server.getInfo().isFollower());
        boolean hasVoted = votesFor("c", 3, FIRST);
        votes.countDown();

        assertFalse(
                acknowledged.get() && hasVoted, "A follower acknowledges an old leader after a vote in a later term");
    }

    @Test
    void votesCountOnlyInTheirTerm() throws Exception {
        startAsFollower("abc");
        RaftServerImpl candidate = server;

        Thread won;
        CountDownLatch laterVotes;
        synchronized (candidate) {
            won = campaign();
            await(() -> isBlockedOn(won, candidate));
            laterVotes = peers.holdVotes();
            var _ = candidate.changeToFollowerAndPersistMetadata(3, false, "a later term");
            campaign();
        }
        won.join();
        boolean isLeader = candidate.getInfo().isLeader();
        stop();
        laterVotes.countDown();

        assertFalse(isLeader, "A candidate becomes the leader with the votes of an earlier term");
    }

    @Test
    void anElectionChangesTheTermUnderTheLock() throws Exception {
        startAsFollower("abc");
        RaftServerImpl candidate = server;

        long term;
        Thread election;
        synchronized (candidate) {
            election = campaign(candidate, false);
            await(() -> isBlockedOn(election, candidate));
            term = candidate.getState().getCurrentTerm();
        }
        election.join();

        assertEquals(1, term, "An election changes term and vote without the lock of the server");
    }

    @Test
    void aDeposedLeaderDoesNotSendALaterCommitIndex() throws Exception {
        startAsFollower("abc");
        peers.onAppend = ScriptedPeers::unreachable;
        campaign().join();
        Thread appender = Thread.currentThread();
        Supplier<Long> delayedRead = () -> {
            if (Thread.currentThread() == appender) {
                assertTrue(assertDoesNotThrow(() -> append("b", 3, FIRST, 1, entry(3, 1))));
            }
            return server.getRaftLog().getLastCommittedIndex();
        };
        field(LeaderStateImpl.class, "readIndexSupplier").set(leader(), delayedRead);

        try {
            AppendEntriesRequestProto request = leader().newAppendEntriesRequestProto(
                            follower("c"), Collections.emptyList(), TermIndex.valueOf(2, 1), 0);
            assertEquals(0, request.getLeaderCommit(), "A deposed leader sends the commit index of its successor");
        } catch (IllegalStateException noRequest) {
            assertEquals(3, server.getState().getCurrentTerm());
        }
    }

    @Test
    void aTermThatCannotBeStoredIsNotUsedSilently() throws Exception {
        AtomicBoolean isReported = new AtomicBoolean();
        stateMachine = () -> new BaseStateMachine() {
            @Override
            public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
                isReported.set(true);
            }
        };
        startAsFollower("abc");
        Files.createDirectory(current().resolve("raft-meta.tmp"));

        assertThrows(IOException.class, () -> append("c", 2, FIRST, 0, entry(2, 1)));

        if (!isReported.get()) {
            assertThrows(
                    IOException.class,
                    () -> append("c", 2, FIRST, 0, entry(2, 1)),
                    "A server continues in a term that it could not store");
        }
    }

    @Test
    void anUnusedVoteSurvivesARestart() throws Exception {
        startAsFollower("abc");
        assertTrue(append("b", 1, FIRST, 0, entry(1, 1)));
        assertFalse(votesFor("c", 2, FIRST));

        restart();

        assertTrue(
                votesFor("b", 2, TermIndex.valueOf(1, 1)),
                "A restarted server rejects candidates although it has not voted");
    }

    @Test
    void slowVotersElectALeader() throws Exception {
        electionTimeout = TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);
        peers.onVote = request -> {
            TimeUnit.SECONDS.sleep(request.getPreVote() ? 0 : 3);
            return true;
        };

        start("abc");
        BooleanSupplier hasLed = () -> server.getRaftLog().getNextIndex() > 0;
        await(() -> hasLed.getAsBoolean() || server.getState().getCurrentTerm() > 10);

        assertTrue(hasLed.getAsBoolean(), "No leader is elected while votes take longer than the election timeout");
    }

    @SuppressWarnings("deprecation") // Ratis builds with Java 8, which lacks threadId.
    private static boolean isBlockedOn(Thread thread, Object monitor) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        LockInfo lock = info == null ? null : info.getLockInfo();
        return lock != null && lock.getIdentityHashCode() == System.identityHashCode(monitor);
    }
}
