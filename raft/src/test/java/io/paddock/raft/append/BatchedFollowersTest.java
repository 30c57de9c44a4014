package io.paddock.raft.append;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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
        assertThat(waiting(1, TWO, THREE)).containsExactly(THREE);
        assertThat(waiting(1, TWO, THREE.at(90))).containsExactly(THREE.at(90));
    }

    @Test
    void onlyAFollowerWithoutClientsIsDelayed() {
        assertThat(waiting(1, TWO, THREE.heard())).containsExactly(TWO);
        assertThat(waiting(1, TWO.heard(), THREE.heard())).isEmpty();
    }

    @Test
    void noFollowerIsDelayedWhileTheOtherIsBehindOrHasFailed() {
        assertThat(waiting(1, TWO.at(99), THREE)).isEmpty();
        assertThat(waiting(1, TWO.at(99).heard(), THREE)).isEmpty();
        assertThat(waiting(1, TWO.failed(), THREE)).isEmpty();
        assertThat(waiting(1, TWO, THREE.failed())).isEmpty();
    }

    @Test
    void enoughFollowersForAMajorityGetEachEntryAtOnce() {
        Server four = new Server(4, true, false, false, 100);
        Server five = new Server(5, true, false, false, 100);

        assertThat(waiting(2, TWO, THREE, four, five)).containsExactly(four, five);
        assertThat(waiting(2, TWO, THREE, four, five.heard())).containsExactly(THREE, four);
        assertThat(waiting(1, TWO)).isEmpty();
    }

    @Test
    void anObserverIsNeverNeededForAMajority() {
        assertThat(waiting(1, TWO.observing(), THREE)).containsExactly(TWO.observing());
        assertThat(waiting(0, TWO.observing())).containsExactly(TWO.observing());
        assertThat(waiting(0, TWO.observing().heard())).isEmpty();
    }

    @Test
    void aRemovedFollowerDoesNotCountForTheMajority() {
        BatchedFollowers batched = new BatchedFollowers();
        batched.add(TWO);
        batched.add(THREE);
        assertThat(batched.include(THREE, 1)).isTrue();

        batched.remove(TWO);

        assertThat(batched.include(THREE, 1)).isFalse();
    }

    private static List<Server> waiting(int neededCount, Server... followers) {
        BatchedFollowers batched = new BatchedFollowers();
        List.of(followers).forEach(batched::add);
        return List.of(followers).stream()
                .filter(one -> batched.include(one, neededCount))
                .toList();
    }
}
