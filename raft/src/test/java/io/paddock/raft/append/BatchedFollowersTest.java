package io.paddock.raft.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Quorum;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BatchedFollowersTest {

    private static final Server TWO = new Server(2, true, false, false, 100);
    private static final Server THREE = new Server(3, true, false, false, 100);

    private record Server(int id, boolean isVoter, boolean hasClients, boolean hasFailed, long matchIndex)
            implements BatchedFollowers.Follower {

        Server heard() {
            return new Server(id, isVoter, true, hasFailed, matchIndex);
        }

        Server failed() {
            return new Server(id, isVoter, hasClients, true, matchIndex);
        }

        Server at(long index) {
            return new Server(id, isVoter, hasClients, hasFailed, index);
        }

        Server observing() {
            return new Server(id, false, hasClients, hasFailed, matchIndex);
        }
    }

    @Test
    void theFollowerWithTheHigherIdIsDelayed() {
        assertThat(waiting(TWO, THREE)).containsExactly(THREE);
        assertThat(waiting(TWO, THREE.at(90))).containsExactly(THREE.at(90));
    }

    @Test
    void onlyAFollowerWithoutClientsIsDelayed() {
        assertThat(waiting(TWO, THREE.heard())).containsExactly(TWO);
        assertThat(waiting(TWO.heard(), THREE.heard())).isEmpty();
    }

    @Test
    void noFollowerIsDelayedWhileTheOtherIsBehindOrHasFailed() {
        assertThat(waiting(TWO.at(99), THREE)).isEmpty();
        assertThat(waiting(TWO.at(99).heard(), THREE)).isEmpty();
        assertThat(waiting(TWO.failed(), THREE)).isEmpty();
        assertThat(waiting(TWO, THREE.failed())).isEmpty();
    }

    @Test
    void enoughFollowersForAMajorityGetEachEntryAtOnce() {
        Server four = new Server(4, true, false, false, 100);
        Server five = new Server(5, true, false, false, 100);

        assertThat(waiting(TWO, THREE, four, five)).containsExactly(four, five);
        assertThat(waiting(TWO, THREE, four, five.heard())).containsExactly(THREE, four);
        assertThat(waiting(TWO)).isEmpty();
    }

    @Test
    void anObserverIsNeverNeededForAMajority() {
        assertThat(waiting(TWO.observing(), THREE)).containsExactly(TWO.observing());
        assertThat(waiting(TWO.observing())).containsExactly(TWO.observing());
        assertThat(waiting(TWO.observing().heard())).isEmpty();
    }

    @Test
    void aRemovedFollowerDoesNotCountForTheMajority() {
        BatchedFollowers batched = new BatchedFollowers();
        batched.add(TWO);
        batched.add(THREE);
        assertThat(batched.mayWait(THREE, 1).test(Quorum.majorityOf(Set.of(1, 2, 3))))
                .isTrue();

        batched.remove(TWO);

        assertThat(batched.mayWait(THREE, 1).test(Quorum.majorityOf(Set.of(1, 2, 3))))
                .isFalse();
    }

    private static List<Server> waiting(Server... followers) {
        Set<Integer> voters = new HashSet<>(Set.of(1));
        List.of(followers).stream().filter(Server::isVoter).forEach(one -> voters.add(one.id()));
        BatchedFollowers batched = new BatchedFollowers();
        List.of(followers).forEach(batched::add);
        return List.of(followers).stream()
                .filter(one -> batched.mayWait(one, 1).test(Quorum.majorityOf(voters)))
                .toList();
    }
}
