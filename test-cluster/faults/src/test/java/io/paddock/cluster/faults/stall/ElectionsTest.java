package io.paddock.cluster.faults.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ElectionsTest {
    private final Elections elections = new Elections(4L << 32 | 17);

    @Test
    void eachLaterTermCountsOnce() {
        elections.read(Map.of(1, leader(1, 4) + leader(2, 5), 3, leader(2, 5) + leader(1, 7)));

        assertThat(elections.winners()).containsExactly(2, 1);
        assertThat(elections.hasReturned(1)).isTrue();
        assertThat(elections.hasReturned(2)).isFalse();
    }

    @Test
    void aWriteShowsAnElectionThatNoLogNames() {
        elections.see(4L << 32 | 18);
        elections.see(5L << 32);

        assertThat(elections.winners()).hasSize(1);
    }

    private static String leader(int id, int term) {
        return "INFO 1@group-9EC980D77859: change Leader from null to " + id + " at term " + term + " for a reason\n";
    }
}
