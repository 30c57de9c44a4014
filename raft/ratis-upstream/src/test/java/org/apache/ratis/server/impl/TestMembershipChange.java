package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.Future;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

/** Elections, restarts and repeated requests during a change of the configuration. */
class TestMembershipChange extends ScriptedServerBase {
    private static final TermIndex JOINT = TermIndex.valueOf(1, 1);

    @Test
    void aNewLeaderKeepsAnUncommittedJointConfiguration() throws Exception {
        startDuringChange("abcde", "abf");

        campaign().join();

        assertTrue(server.getInfo().isLeader());
        assertTrue(
                server.getRaftConf().isTransitional(),
                "A new leader drops the old voters before the joint configuration is committed");
    }

    @Test
    void aRepeatedRequestKeepsALaterConfiguration() throws Exception {
        startAsFollower("abc");
        assertTrue(append("b", 1, FIRST, 0, entry(1, 1), jointConf(1, 2, "abc", "abd")));

        assertTrue(append("b", 1, FIRST, 0, entry(1, 1)));

        assertEquals(3, server.getRaftLog().getNextIndex());
        assertEquals(
                2,
                server.getRaftConf().getLogEntryIndex(),
                "A repeated request makes a follower forget a later configuration");
    }

    @Test
    void aTruncatingRequestKeepsItsConfiguration() throws Exception {
        startAsFollower("abc");
        assertTrue(append("b", 1, FIRST, 0, entry(1, 1)));

        assertTrue(append("c", 2, FIRST, 0, conf(2, 1, "abc"), jointConf(2, 2, "abc", "acd")));

        assertEquals(
                2,
                server.getRaftConf().getLogEntryIndex(),
                "A follower forgets the configuration of a request that truncates its log");
    }

    @Test
    void aLeavingVoterCanBeElected() throws Exception {
        startDuringChange("abc", "bcd");

        campaign().join();

        assertTrue(server.getInfo().isAlive(), "A leaving voter shuts down before its removal is committed");
    }

    @Test
    void aLeavingVoterVotesAfterARestart() throws Exception {
        startDuringChange("abc", "bcd");

        restart();

        expectVoteFor("c", "A voter that restarts during a change does not vote");
    }

    @Test
    void aJoiningServerVotes() throws Exception {
        start("");

        expectVoteFor("c", "A joining server does not vote");
    }

    @Test
    void aCandidateOfALaterConfigurationGetsAVote() throws Exception {
        startAsFollower("abc");

        expectVoteFor("d", "A voter rejects a candidate that its configuration lacks");
    }

    @Test
    void aPromotedListenerVotes() throws Exception {
        startDuringChange("bcd/a", "abcd");

        expectVoteFor("c", "A listener does not vote during its promotion");
    }

    @Test
    void aListenerThatMissedItsPromotionVotes() throws Exception {
        startAsFollower("bcd/a");

        expectVoteFor("c", "A listener that has missed its promotion does not vote");
    }

    @Test
    void aPromotedListenerDoesNotReplicateToItself() throws Exception {
        startDuringChange("bcd/a", "abcd");
        restart();
        assertTrue(append("b", 1, JOINT, 0));

        campaign().join();

        assertFalse(leader().getLogAppender(SELF).isPresent(), "A leader that was a listener replicates to itself");
    }

    @Test
    void aLeaderStartsDuringADemotion() throws Exception {
        startDuringChange("abcd", "abc/d");

        campaign().join();

        assertTrue(server.getInfo().isLeader());
        assertTrue(
                server.getRole().getLeaderState().isPresent(),
                "A leader cannot start while a voter becomes a listener");
    }

    @Test
    void aDemotedVoterIsNotShutDown() throws Exception {
        startAsLeader("abcd");
        assertTrue(result(setConfiguration("abc/d")).isSuccess());

        RequestVoteReplyProto reply = requestVote("d", 2, FIRST);

        assertFalse(reply.getShouldShutdown(), "A leader shuts down a listener that has missed its demotion");
    }

    @Test
    void aFailedChangeKeepsAnEarlierListener() throws Exception {
        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.ONE_MINUTE);
        startAsLeader("abc");
        assertTrue(result(setConfiguration("abc/d")).isSuccess());
        peers.onAppend = request -> ScriptedPeers.receiver(request).equals("e")
                ? ScriptedPeers.unreachable(request)
                : ScriptedPeers.accept(request);

        Future<RaftClientReply> change = setConfiguration("abce/d");
        // Makes the leader check the change now instead of after an election timeout.
        assertTrue(write().isSuccess());
        await(change::isDone);

        assertFalse(server.getRaftConf().containsInConf(RaftPeerId.valueOf("e")));
        assertTrue(
                leader().getLogAppender(RaftPeerId.valueOf("d")).isPresent(),
                "A failed change stops the replication to an earlier listener");
    }

    /** Starts the server with an uncommitted joint configuration at the end of its log. */
    private void startDuringChange(String from, String to) throws IOException {
        startAsFollower(from);
        assertTrue(append("b", 1, FIRST, 0, jointConf(1, 1, from, to)));
        peers.onAppend = ScriptedPeers::unreachable;
    }

    private void expectVoteFor(String candidate, String message) {
        assertTrue(assertDoesNotThrow(() -> votesFor(candidate, 2, JOINT), message), message);
    }
}
