package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.replica.Elections.Election;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ElectionsTest {

    private final Elections elections = new Elections();

    @Test
    void eachTermCountsOnceWhenItsLeaderIsReached() {
        elections.leaderIs(OptionalInt.of(1), 4);
        elections.reachesLeader(false);
        assertThat(elections.all()).isEmpty();
        elections.reachesLeader(true);
        elections.reachesLeader(false);
        elections.reachesLeader(true);

        elections.leaderIs(OptionalInt.empty(), 5);
        elections.reachesLeader(false);
        elections.leaderIs(OptionalInt.of(2), 5);
        elections.reachesLeader(true);

        assertThat(elections.all()).extracting(Election::term).containsExactly(5L, 4L);
        assertThat(elections.all()).extracting(Election::leader).containsExactly(2, 1);
    }
}
