package io.paddock.server.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Presence;
import io.paddock.server.ensemble.protocol.ServerStats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server 1 is to stop. Each other server is a word: silent, or its role with its peculiarities. */
class StopCheckTest {
    private static final long TERM = 7;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader follower                          |
            leader,waiting follower,waiting          |
            leader follower follower silent          |
            leader,without1                          |
            leader silent                            | servers [3] are not ready, or stop first
            leader follower,behind                   | servers [3] are not ready, or stop first
            leader follower,leaving                  | servers [3] are not ready, or stop first
            leader follower,earlierTerm              | servers [3] are not ready, or stop first
            leader follower follower,leaving silent  | servers [4, 5] are not ready, or stop first
            leader                                   | the ensemble needs each of its voters
            follower follower                        | no other server leads
            leader,changing follower                 | the leader is changing the members
            leader,changing,without1                 | the leader is changing the members
            """)
    void aServerMayStopOnlyIfAMajorityRemainsUnderAnotherLeader(String others, String obstacle) {
        assertThat(check(others).obstacle().orElse(null)).isEqualTo(obstacle);
    }

    @Test
    void theLeadershipGoesToAServerThatStaysIfPossible() {
        String others = "follower,waiting follower,behind follower silent";

        assertThat(check(others).heir(voters(others), TERM)).contains(4);
    }

    @ParameterizedTest
    @CsvSource({"silent silent, true", "follower silent, false", "follower silent silent silent, true"})
    void aQuorumThatIsLostAlreadyIsRecognised(String others, boolean isLost) {
        assertThat(check(others).lacksQuorumAnyway(voters(others))).isEqualTo(isLost);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1@1*1,2@1*10,3@1*1 | leader silent   |
            1@1*1,2@1*1,3@1*10 | leader silent   | servers [3] are not ready, or stop first
            1@1*10,2@1*1,3@1*1 | leader follower | every quorum needs the weight of this server
            """)
    void weightsDecideWhetherAServerIsNeeded(String voters, String others, String shortage) {
        assertThat(check(others).shortage(Voters.decode(voters), TERM).orElse(null))
                .isEqualTo(shortage);
    }

    private static Voters voters(String others) {
        Set<Integer> voters = new TreeSet<>(others.contains("without1") ? Set.of() : Set.of(1));
        for (int i = 0; i < others.split(" ", -1).length; i++) {
            voters.add(i + 2);
        }
        return Voters.of(voters);
    }

    private static StopCheck check(String others) {
        Map<Integer, PeerStatus> answers = new TreeMap<>();
        String[] words = others.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            if (!words[i].equals("silent")) {
                answers.put(i + 2, status(words[i], voters(others).ids()));
            }
        }
        return new StopCheck(1, answers);
    }

    private static PeerStatus status(String word, Set<Integer> voters) {
        PeerReport report = new PeerReport(
                word.startsWith("leader") ? PeerReport.Phase.LEADING : PeerReport.Phase.RUNNING,
                false,
                false,
                true,
                word.contains("earlierTerm") ? TERM - 1 : TERM,
                voters,
                0);
        Presence.Intent stop = word.contains("leaving") ? Presence.Intent.LEAVING : Presence.Intent.STAYING;
        Presence presence = new Presence(
                !word.contains("behind"),
                word.contains("waiting") ? Presence.Intent.WAITING : stop,
                word.contains("changing"),
                0);
        return new PeerStatus(
                Optional.empty(),
                Optional.of(report),
                List.of(),
                ServerStats.NONE,
                Map.of(),
                OptionalLong.empty(),
                Optional.of(presence),
                Optional.empty(),
                Optional.of(answer(voters)));
    }

    private static PeerAnswer answer(Set<Integer> voters) {
        ServerReport report = new ServerReport(
                0,
                Phase.MEMBER,
                ServerReport.Service.SERVING,
                ServerReport.Copy.LOG,
                LogPosition.START,
                TERM,
                false,
                new LogMembership(List.of(), Quorum.majorityOf(voters), LogPosition.START),
                Optional.empty(),
                Optional.empty(),
                false,
                false);
        return new PeerAnswer(report, 1, 0, 0, false, "");
    }
}
