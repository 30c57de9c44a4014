package io.paddock.server.request.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.request.state.DigestHistory.Sample;
import io.paddock.store.Position;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DigestHistoryTest {

    private static DigestHistory upTo(long last) {
        DigestHistory history = new DigestHistory();
        for (long index = 1; index <= last; index++) {
            history.add(new Position(1, index, index, 0, index * 31, 1, 0));
        }
        return history;
    }

    @Test
    void theDigestsOfTheLastEntriesAreAllKept() {
        assertThat(upTo(1_000).byIndex())
                .hasSize(DigestHistory.LENGTH)
                .containsEntry(1_000L, 31_000L)
                .containsEntry(873L, 27_063L);
    }

    @Test
    void serversThatAreFarApartHaveACommonEntry() {
        for (long behind : new long[] {1, 100, 5_000, 100_000}) {
            Set<Sample> common = new HashSet<>(upTo(200_000).samples());
            common.retainAll(new HashSet<>(upTo(200_000 - behind).samples()));

            assertThat(common).as("%d entries behind", behind).isNotEmpty();
        }
    }

    @Test
    void replacingTheStateClearsTheDigests() {
        DigestHistory history = upTo(10_000);

        history.clear();

        assertThat(history.samples()).isEmpty();
        assertThat(history.byIndex()).isEmpty();
    }
}
