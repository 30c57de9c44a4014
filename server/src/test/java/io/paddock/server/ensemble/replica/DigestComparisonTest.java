package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DigestComparisonTest {

    private static final Voters THREE = Voters.of(Set.of(1, 2, 3));

    private static Sample sample(long index, long digest) {
        return new Sample(index, 1, digest);
    }

    @Test
    void serversThatAgreeAtEveryCommonEntryDoNotDiffer() {
        var reports = Map.of(
                1, List.of(sample(10, 7), sample(11, 8)),
                2, List.of(sample(11, 8), sample(12, 9)),
                3, List.of(sample(10, 7)));

        assertThat(DigestComparison.compare(reports, THREE)).isEmpty();
    }

    @Test
    void theServerThatDiffersFromAMajorityIsWrong() {
        var reports = Map.of(
                1, List.of(sample(10, 7), sample(11, 8)),
                2, List.of(sample(10, 7)),
                3, List.of(sample(10, 6)));

        var mismatch = DigestComparison.compare(reports, THREE).orElseThrow();

        assertThat(mismatch.index()).isEqualTo(10);
        assertThat(mismatch.wrong()).containsExactly(3);
        assertThat(mismatch.digests()).contains("server 3: term 1, digest 0000000000000006");
    }

    @Test
    void theSameDigestInAnotherTermIsADifference() {
        var reports = Map.of(1, List.of(sample(10, 7)), 2, List.of(sample(10, 7)), 3, List.of(new Sample(10, 2, 7)));

        assertThat(DigestComparison.compare(reports, THREE).orElseThrow().wrong())
                .containsExactly(3);
    }

    @Test
    void twoDifferingServersOfThreeCannotDecideWhichIsWrong() {
        var reports = Map.of(1, List.of(sample(10, 7)), 2, List.of(sample(10, 8)), 3, List.<Sample>of());

        var mismatch = DigestComparison.compare(reports, THREE).orElseThrow();

        assertThat(mismatch.wrong()).isEmpty();
        assertThat(mismatch.samples()).containsOnlyKeys(1, 2);
    }

    @Test
    void anOlderEntryDecidesWhenTheNewestDoesNot() {
        var reports = Map.of(
                1, List.of(sample(10, 7), sample(20, 8)),
                2, List.of(sample(10, 7)),
                3, List.of(sample(10, 6), sample(20, 5)));

        var mismatch = DigestComparison.compare(reports, THREE).orElseThrow();

        assertThat(mismatch.index()).isEqualTo(10);
        assertThat(mismatch.wrong()).containsExactly(3);
    }

    @Test
    void observersAreComparedButDoNotCountForTheMajority() {
        var reports = Map.of(
                1, List.of(sample(10, 7)),
                2, List.of(sample(10, 7)),
                4, List.of(sample(10, 6)),
                5, List.of(sample(10, 6)),
                6, List.of(sample(10, 6)));

        assertThat(DigestComparison.compare(reports, THREE).orElseThrow().wrong())
                .containsExactly(4, 5, 6);
    }

    @Test
    void weightAloneDoesNotDecideWhoIsWrong() {
        List<Sample> common = List.of(new Sample(10, 1, 5));
        Map<Integer, List<Sample>> reports = Map.of(1, List.of(new Sample(10, 1, 6)), 2, common, 3, common);

        assertThat(DigestComparison.compare(reports, Voters.decode("1@1*10,2@1*1,3@1*1"))
                        .orElseThrow()
                        .wrong())
                .isEmpty();
        assertThat(DigestComparison.compare(reports, Voters.decode("1@1*1,2@1*10,3@1*1"))
                        .orElseThrow()
                        .wrong())
                .containsExactly(1);
    }
}
