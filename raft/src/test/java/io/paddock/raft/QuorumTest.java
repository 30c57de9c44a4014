package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares every membership of up to five servers, and every change between two, with a list of all its quorums. */
final class QuorumTest {

    private static final int SERVERS = 5;
    private static final List<Set<Integer>> SETS =
            IntStream.range(0, 1 << SERVERS).mapToObj(QuorumTest::setOf).toList();

    @Test
    void aQuorumOutnumbersTheOtherVotersBeforeAndAfterAChange() {
        forEachMembership((quorum, all) -> assertThat(
                        SETS.stream().filter(quorum::isMetBy).toList())
                .as("%s", quorum)
                .isEqualTo(all));
    }

    @Test
    void serversMeetEveryQuorumIfNoneExistsWithoutThem() {
        forEachMembership((quorum, all) -> {
            for (Set<Integer> servers : SETS) {
                assertThat(quorum.meetsEveryQuorum(servers))
                        .as("%s, %s", quorum, servers)
                        .isEqualTo(all.stream().noneMatch(one -> Collections.disjoint(one, servers)));
            }
        });
    }

    @Test
    void theHighestReachedValueIsTheLowestOfTheBestQuorum() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        forEachMembership((quorum, all) -> {
            long[] values = random.longs(SERVERS, -2, 5).toArray();
            long best = all.stream()
                    .mapToLong(one ->
                            one.stream().mapToLong(id -> values[id]).min().orElseThrow())
                    .max()
                    .orElse(Long.MIN_VALUE);

            assertThat(quorum.highestReached(id -> values[id]))
                    .as("%s, seed %d", quorum, seed)
                    .isEqualTo(best);
        });
    }

    @Test
    void oneFailureMoreThanToleratedCanEndTheQuorum() {
        forEachMembership((quorum, all) -> {
            List<Set<Integer>> tooFew =
                    SETS.stream().filter(set -> !all.contains(set)).toList();
            for (Set<Integer> running : SETS) {
                int fatal = tooFew.stream()
                        .filter(running::containsAll)
                        .mapToInt(left -> running.size() - left.size())
                        .min()
                        .orElseThrow();

                assertThat(Math.max(-1, quorum.failuresTolerated(running)))
                        .as("%s, %s", quorum, running)
                        .isEqualTo(fatal - 1);
            }
        });
    }

    @Test
    void quorumsOfTheSameVotersAreEqual() {
        assertThat(Quorum.of(Set.of(1, 2)))
                .isEqualTo(Quorum.of(Set.of(2, 1)))
                .hasSameHashCodeAs(Quorum.of(Set.of(2, 1)))
                .isNotEqualTo(new Quorum(Set.of(1, 2), Set.of(1)));
    }

    private static void forEachMembership(BiConsumer<Quorum, List<Set<Integer>>> check) {
        for (Set<Integer> current : SETS) {
            for (Set<Integer> previous : SETS) {
                check.accept(
                        new Quorum(current, previous),
                        SETS.stream()
                                .filter(set ->
                                        outnumbers(set, current) && (previous.isEmpty() || outnumbers(set, previous)))
                                .toList());
            }
        }
    }

    private static boolean outnumbers(Set<Integer> servers, Set<Integer> voters) {
        return voters.stream()
                        .mapToInt(voter -> servers.contains(voter) ? 1 : -1)
                        .sum()
                > 0;
    }

    private static Set<Integer> setOf(int bits) {
        return IntStream.range(0, SERVERS)
                .filter(id -> ((bits >> id) & 1) == 1)
                .boxed()
                .collect(Collectors.toSet());
    }
}
