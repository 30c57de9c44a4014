package io.paddock.raft;

import static io.paddock.raft.PlayedEnsemble.membersEntry;
import static io.paddock.raft.PlayedEnsemble.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.transport.Frame;
import io.paddock.raft.transport.PlayedPeer;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.protocol.TermIndex;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server 1, the leader of term 1, dies while it changes the members. Server 3 is real; the test plays the others. */
@Timeout(120)
final class MembersChangeElectionTest {

    /** The last entry in the log of server 3. */
    private static final TermIndex LAST = TermIndex.valueOf(1, 2);

    private final RaftMember four = TestEnsemble.member(4, false);

    @TempDir
    private Path directory;

    @Test
    void aNewLeaderNeedsTheOldVotersUntilTheirChangeIsCommitted() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();
            List<RaftMember> wanted = List.of(old.get(1), old.get(2), four);

            LogEntryProto first = firstEntryOfNewLeader(ensemble, wanted);

            assertThat(first.getConfigurationEntry().getPeersCount()).isEqualTo(3);
            assertThat(first.getConfigurationEntry().getOldPeersCount()).isEqualTo(3);
            awaitMembers(ensemble, wanted);
        }
    }

    /** The members of a snapshot's offer count as committed in the receiver, whether they are or not. */
    @Test
    void aNewLeaderNeedsTheOldVotersAlsoIfTheirChangeSeemsCommitted() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();
            List<RaftMember> wanted = List.of(old.get(1), old.get(2), four);
            append(ensemble, membersEntry(1, 2, wanted, old));
            ensemble.peer(1).append(1, LAST, LAST.getIndex()).get();

            LogEntryProto first = firstEntryAfterElection(ensemble);

            assertThat(first.getConfigurationEntry().getOldPeersCount()).isEqualTo(3);
            awaitMembers(ensemble, wanted);
        }
    }

    @Test
    void aNewLeaderCompletesTheChangeOfAVoterToAnObserver() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();
            List<RaftMember> wanted = List.of(withRole(old.get(0), true), old.get(1), old.get(2));

            firstEntryOfNewLeader(ensemble, wanted);

            awaitMembers(ensemble, wanted);
        }
    }

    @Test
    void aLeavingVoterCanStillLead() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();

            LogEntryProto first = firstEntryOfNewLeader(ensemble, List.of(old.get(0), old.get(1), four));

            assertThat(first.getTerm()).isEqualTo(2);
        }
    }

    /** It would step down after an election timeout, which is longer here than a stop may take. */
    @Test
    void aLeaderThatHasCommittedItsRemovalStopsAtOnce() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            RaftServer.Division leader = ensemble.node().raft().division();
            LogEntryProto first =
                    firstEntryOfNewLeader(ensemble, ensemble.members().subList(0, 2));
            Wait.until(
                    "the removal to be committed",
                    () -> leader.getRaftLog().getLastCommittedIndex() > first.getIndex());

            ensemble.node().stop();

            assertThat(leader.getInfo().isAlive()).isFalse();
        }
    }

    @Test
    void aRemovedVoterThatMissedTheEndOfTheChangeSurvivesItsRejection() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();
            append(ensemble, membersEntry(1, 2, old.subList(0, 2), old));
            RaftServer.Division before = ensemble.node().raft().division();

            assertThat(ensemble.peer(1).transferLeadership(LAST)).isTrue();
            ensemble.peer(1).next(Frame.Kind.VOTE).sendAway();

            MembersTest.awaitRestartOfRaft(ensemble.node(), before);
        }
    }

    @Test
    void aVoterBecomesAnObserverAlsoIfTheNextChangeHasBegun() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();
            RaftMember observer = withRole(old.get(2), true);
            List<RaftMember> demoted = List.of(old.get(0), old.get(1), observer);
            append(ensemble, membersEntry(1, 2, demoted, old));

            // The server may restart Raft before it answers.
            var _ = ensemble.peer(1)
                    .append(
                            1,
                            LAST,
                            3,
                            membersEntry(1, 3, demoted, List.of()),
                            membersEntry(1, 4, List.of(old.get(0), observer), demoted));

            Wait.until(
                    "the server to become an observer",
                    () -> ensemble.node().raft().status().role() == RaftRole.OBSERVER);
        }
    }

    @Test
    void aLeavingVoterVotesAfterARestart() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS)) {
            List<RaftMember> old = ensemble.members();
            append(ensemble, membersEntry(1, 2, List.of(old.get(0), old.get(1), four), old));
            ensemble.node().stop();
            ensemble.node().start(StartMode.FOUNDING);

            assertThat(ensemble.peer(1).isGivenVote(2, LAST)).isTrue();
        }
    }

    @Test
    void aVoterGivesItsVoteToAServerThatItDoesNotKnowYet() throws Exception {
        try (PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS);
                PlayedPeer added = new PlayedPeer(four, ensemble.node().settings())) {
            append(ensemble, write(1, 2, "b"));

            assertThat(added.isGivenVote(2, TermIndex.valueOf(1, 1))).isFalse();
            assertThat(added.isGivenVote(3, TermIndex.valueOf(1, 3))).isTrue();
        }
    }

    @Test
    void anObserverVotesOnceItsLogMakesItAVoter() throws Exception {
        try (PlayedEnsemble ensemble = PlayedEnsemble.withObserver(directory, 3)) {
            List<RaftMember> old = ensemble.members();
            List<RaftMember> wanted = List.of(old.get(0), old.get(1), withRole(old.get(2), false));
            append(ensemble, membersEntry(1, 2, wanted, old));

            assertThat(ensemble.peer(1).isGivenVote(2, LAST)).isTrue();
        }
    }

    @Test
    void anObserverVotesForACandidateWhoseLogMayHaveMadeItAVoter() throws Exception {
        try (PlayedEnsemble ensemble = PlayedEnsemble.withObserver(directory, 3)) {
            append(ensemble, write(1, 2, "b"));

            assertThat(ensemble.peer(2).isGivenVote(2, TermIndex.valueOf(1, 1))).isFalse();
            assertThat(ensemble.peer(2).isGivenVote(3, TermIndex.valueOf(1, 3))).isTrue();
            assertThat(ensemble.peer(1).isGivenVote(3, TermIndex.valueOf(1, 3))).isFalse();
        }
    }

    @Test
    void anObserverCanLeadAsSoonAsItsLogMakesItAVoter() throws Exception {
        try (PlayedEnsemble ensemble = PlayedEnsemble.withObserver(directory, 3)) {
            List<RaftMember> old = ensemble.members();

            LogEntryProto first =
                    firstEntryOfNewLeader(ensemble, List.of(old.get(0), old.get(1), withRole(old.get(2), false)));

            assertThat(first.getTerm()).isEqualTo(2);
        }
    }

    /**
     * The old leader is gone, so server 2 needs the votes of two of the three new voters. It may be the only server
     * that knows of the change.
     */
    @Test
    void aServerThatIsBeingAddedVotes() throws Exception {
        try (PlayedEnsemble ensemble = PlayedEnsemble.withNewServer(directory, 3)) {
            List<RaftMember> old = ensemble.members().subList(0, 2);
            ensemble.peer(1)
                    .appendToNewServer(1, null, -1, membersEntry(1, 0, old, List.of()), write(1, 1, "a"))
                    .get(30, TimeUnit.SECONDS);

            assertThat(ensemble.peer(2).isGivenVote(2, TermIndex.valueOf(1, 0))).isFalse();
            assertThat(ensemble.peer(2).isGivenVote(3, LAST)).isTrue();
            assertThat(ensemble.peer(1).isGivenVote(3, LAST)).isFalse();
        }
    }

    private static RaftMember withRole(RaftMember member, boolean isObserver) {
        return new RaftMember(
                member.id(), member.host(), member.raftPort(), member.peerPort(), isObserver, member.clientAddress());
    }

    private static void append(PlayedEnsemble ensemble, LogEntryProto last) throws Exception {
        ensemble.peer(1)
                .append(1, null, -1, ensemble.members(1, 0), write(1, 1, "a"), last)
                .get(30, TimeUnit.SECONDS);
    }

    private static LogEntryProto firstEntryOfNewLeader(PlayedEnsemble ensemble, List<RaftMember> wanted)
            throws Exception {
        append(ensemble, membersEntry(1, 2, wanted, ensemble.members()));
        return firstEntryAfterElection(ensemble);
    }

    private static LogEntryProto firstEntryAfterElection(PlayedEnsemble ensemble) throws Exception {
        List<PlayedFollower> followers =
                Stream.of(1, 2).map(id -> new PlayedFollower(ensemble.peer(id))).toList();

        assertThat(ensemble.peer(1).transferLeadership(LAST)).isTrue();

        PlayedFollower follower = followers.get(1);
        Wait.until("an entry of the new leader", () -> follower.last() > LAST.getIndex());
        return follower.entry(LAST.getIndex() + 1);
    }

    private static void awaitMembers(PlayedEnsemble ensemble, List<RaftMember> wanted) {
        Wait.until(
                "the change to end",
                () -> ensemble.node().raft().settledMembers().equals(Optional.of(wanted)));
    }
}
