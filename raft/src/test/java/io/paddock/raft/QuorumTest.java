package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares every membership of up to five servers, and every change between two, with a list of all its quorums. Each also gets random groups and weights. */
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
        assertThat(Quorum.majorityOf(Set.of(1, 2)))
                .isEqualTo(Quorum.majorityOf(Set.of(2, 1)))
                .hasSameHashCodeAs(Quorum.majorityOf(Set.of(2, 1)))
                .isNotEqualTo(new Quorum(Voters.decode("1,2"), Voters.decode("1")))
                .isNotEqualTo(Quorum.of(Voters.decode("1@1*1,2@1*1")));
    }

    @Test
    void withoutAQuorumTheToleratedFailuresCountTheMissingServers() {
        forEachMembership((quorum, all) -> {
            if (!quorum.isChanging() && !all.isEmpty()) {
                for (Set<Integer> running : SETS) {
                    int missing = all.stream()
                            .filter(one -> one.containsAll(running))
                            .mapToInt(one -> one.size() - running.size())
                            .min()
                            .orElseThrow();
                    assertThat(Math.min(0, quorum.failuresTolerated(running)))
                            .as("%s, %s", quorum, running)
                            .isEqualTo(-missing);
                }
            }
        });
    }

    @Test
    void votersSurviveTheirEncoding() {
        forEachMembership((quorum, all) ->
                assertThat(Voters.decode(quorum.current().encode())).isEqualTo(quorum.current()));
    }

    private static void forEachMembership(BiConsumer<Quorum, List<Set<Integer>>> check) {
        Random random = new Random(Long.getLong("paddock.seed", 1));
        for (Set<Integer> current : SETS) {
            for (Set<Integer> previous : SETS) {
                for (Quorum quorum : List.of(
                        new Quorum(Voters.of(current), Voters.of(previous)),
                        new Quorum(grouped(current, random), grouped(previous, random)))) {
                    check.accept(
                            quorum,
                            SETS.stream()
                                    .filter(set -> outnumbers(set, quorum.current())
                                            && (previous.isEmpty() || outnumbers(set, quorum.previous())))
                                    .toList());
                }
            }
        }
    }

    private static Voters grouped(Set<Integer> ids, Random random) {
        int groups = 1 + random.nextInt(4);
        int[] weights = {0, 1, 1, 2, 3, Integer.MAX_VALUE};
        return new Voters(ids.stream()
                .collect(Collectors.toMap(
                        id -> id, id -> new Vote(random.nextInt(groups), weights[random.nextInt(weights.length)]))));
    }

    private static boolean outnumbers(Set<Integer> servers, Voters voters) {
        Map<Long, Long> leads = new HashMap<>();
        for (int id : voters.ids()) {
            Vote vote = voters.voteOf(id);
            if (vote.weight() > 0) {
                leads.merge(vote.group(), (servers.contains(id) ? 1L : -1L) * vote.weight(), Long::sum);
            }
        }
        return leads.values().stream().mapToInt(lead -> lead > 0 ? 1 : -1).sum() > 0;
    }

    private static Set<Integer> setOf(int bits) {
        return IntStream.range(0, SERVERS)
                .filter(id -> ((bits >> id) & 1) == 1)
                .boxed()
                .collect(Collectors.toSet());
    }
}
