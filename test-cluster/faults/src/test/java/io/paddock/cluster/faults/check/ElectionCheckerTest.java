package io.paddock.cluster.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ElectionCheckerTest {
    private static final String VOTE =
            "raft-peer INFO 1@group-9E replies to ELECTION vote request: 3<-1#11:OK-t3-last:(t:2, i:280)."
                    + " Peer's state: 1@group-9E:t3, leader=null, voted=3, raftlog=Memoized:1@group-9E-SegmentedRaftLog:OPENED:c278:last(t:2, i:280)\n";

    @Test
    void aLeaderThatHasTheCommittedEntriesOfItsVotersIsAccepted() {
        assertThat(ElectionChecker.check(Map.of(1, VOTE, 2, won(2, 2, 100), 3, won(3, 3, 279))))
                .isEmpty();
    }

    @Test
    void aLeaderThatLacksACommittedEntryIsReported() {
        assertThat(ElectionChecker.check(Map.of(1, VOTE, 3, won(3, 3, 278))))
                .containsExactly("server 3 began term 3 at index 278, but its voter 1 had committed index 278");
    }

    @Test
    void twoLeadersOfOneTermAreReported() {
        assertThat(ElectionChecker.check(Map.of(2, won(2, 3, 300), 3, won(3, 3, 300))))
                .containsExactly("servers 2 and 3 both won the election of term 3");
    }

    private static String won(int server, int term, int firstIndex) {
        String start = server + "@group-9E-LeaderElection3 INFO " + server + "@group-9E: ";
        return start + "changes role from CANDIDATE to LEADER at term " + term + " for changeToLeader\n" + start
                + "set configuration conf: {index: " + firstIndex + ", cur=peers:[]}\n";
    }
}
