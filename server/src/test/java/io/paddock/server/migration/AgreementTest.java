package io.paddock.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the rules with stances that arrive late, in any order or not at all, and with servers that switch at any time. */
@Tag("long")
class AgreementTest {
    private static final int SEEDS = 2_000;
    private static final int RANDOM_STEPS = 300;
    private static final Voters THREE = Voters.of(Set.of(1, 2, 3));

    private static final class Run {
        private final Random random;
        private final Voters voters;
        private final Map<Integer, List<AcceptorState>> histories = new TreeMap<>();
        private final Map<Integer, Map<Integer, AcceptorState>> views = new TreeMap<>();
        /** The digest that the copy of a server leads to. Without one, it fetches each proposal. */
        private final Map<Integer, Integer> trees = new TreeMap<>();

        private Run(long seed) {
            random = new Random(seed);
            Map<Integer, Vote> votes = new TreeMap<>();
            for (int id = 1; id <= (seed % 2 == 0 ? 3 : 5); id++) {
                votes.put(
                        id,
                        seed % 5 < 3 ? Vote.PLAIN : new Vote(random.nextInt(3), random.nextInt(4) + (id == 2 ? 1 : 0)));
            }
            voters = new Voters(votes);
        }

        /** Stands for a ZooKeeper that has stopped. No server has a transaction of epoch 2. */
        private void fence(int server) {
            AcceptorState first =
                    AcceptorState.first(server, voters, 1 + random.nextInt(2), 1L << 32 | random.nextInt(4));
            histories.putIfAbsent(server, new ArrayList<>(List.of(first)));
            views.putIfAbsent(server, new TreeMap<>());
        }

        private AcceptorState now(int server) {
            return histories.get(server).get(histories.get(server).size() - 1);
        }

        private void disturb() {
            int server = 1 + random.nextInt(voters.ids().size());
            int other = 1 + random.nextInt(voters.ids().size());
            fence(server);
            List<AcceptorState> sent = histories.getOrDefault(other, List.of());
            if (random.nextInt(8) == 0) {
                views.get(server).remove(other);
            } else if (other != server && !sent.isEmpty()) {
                views.get(server).put(other, sent.get(Math.max(0, sent.size() - 1 - random.nextInt(3))));
            }
            step(server);
        }

        private void step(int server) {
            AcceptorState own = now(server);
            Agreement.Step step = Agreement.next(own, views.get(server).values());
            AcceptorState next = switch (step.action()) {
                case WAIT -> own;
                case PROMISE -> step.stance();
                case PROPOSE ->
                    own.adopting(own.seal()
                            .orElse(new StateId(
                                    own.epoch(),
                                    own.zxid(),
                                    trees.isEmpty() ? server : 0,
                                    trees.getOrDefault(server, 0))));
                case ADOPT -> adopt(own, step.stance().seal().orElseThrow());
                case DECIDE -> own.deciding(step.stance().seal().orElseThrow());
                case GIVE_UP -> throw new AssertionError("no ZooKeeper has served again");
            };
            if (!own.isDecided() && !next.equals(own)) {
                histories.get(server).add(next);
            }
        }

        private AcceptorState adopt(AcceptorState own, StateId proposal) {
            Integer tree = trees.get(own.server());
            return tree != null && own.seal().isEmpty() && tree != proposal.digest()
                    ? own.objecting(new StateId(proposal.epoch(), proposal.zxid(), 0, tree))
                    : own.adopting(proposal);
        }

        private void connect(List<Integer> servers) {
            servers.forEach(this::fence);
            for (int round = 0; round < 20; round++) {
                for (int server : servers) {
                    views.get(server).clear();
                    servers.stream()
                            .filter(other -> other != server)
                            .forEach(other -> views.get(server).put(other, now(other)));
                    step(server);
                }
            }
        }
    }

    @Test
    void anyConnectedMajorityChoosesOneHistoryThatIsTheNewestOfAMajority() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Run run = new Run(seed);
            for (int left = run.random.nextInt(RANDOM_STEPS / (1 + (int) (seed % 7))); left > 0; left--) {
                run.disturb();
            }
            List<Integer> all = new ArrayList<>(new TreeSet<>(run.voters.ids()));
            Collections.shuffle(all, run.random);
            List<Integer> majority = IntStream.rangeClosed(1, all.size())
                    .mapToObj(size -> all.subList(0, size))
                    .filter(Quorum.of(run.voters)::isMetBy)
                    .findFirst()
                    .orElseThrow();

            run.connect(majority);
            assertThat(majority)
                    .as("seed %d", seed)
                    .allMatch(server -> run.now(server).isDecided());
            run.connect(all);

            StateId chosen = run.now(1).seal().orElseThrow();
            List<AcceptorState> last = all.stream().map(run::now).toList();
            assertThat(last)
                    .as("seed %d", seed)
                    .allMatch(stance -> stance.isDecided() && stance.seal().equals(Optional.of(chosen)));
            assertThat(last.stream().filter(AcceptorState::hasAdopted))
                    .as("seed %d", seed)
                    .extracting(AcceptorState::server)
                    .matches(servers -> run.voters.isQuorumWhere(servers::contains));
            assertThat(last.stream()
                            .filter(stance -> stance.epoch() < chosen.epoch()
                                    || (stance.epoch() == chosen.epoch() && stance.zxid() <= chosen.zxid())))
                    .as("seed %d", seed)
                    .extracting(AcceptorState::server)
                    .matches(servers -> run.voters.isQuorumWhere(servers::contains));
        }
    }

    @Test
    void serversWithDifferentTreesAgreeAndAtEqualZxidsChooseThatOfTheMajority() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Run run = new Run(seed);
            boolean isLevel = seed % 3 > 0;
            List<Integer> all = List.copyOf(new TreeSet<>(run.voters.ids()));
            for (int server : all) {
                run.trees.put(server, run.random.nextInt(3));
                if (isLevel) {
                    run.histories.put(server, new ArrayList<>(List.of(AcceptorState.first(server, run.voters, 1, 9))));
                }
            }
            for (int left = run.random.nextInt(RANDOM_STEPS); left > 0; left--) {
                run.disturb();
            }

            run.connect(all);

            StateId chosen = run.now(1).seal().orElseThrow();
            assertThat(all.stream().map(run::now))
                    .as("seed %d", seed)
                    .allMatch(stance -> stance.isDecided() && stance.seal().equals(Optional.of(chosen)));
            for (int tree : run.trees.values()) {
                if (isLevel && run.voters.isQuorumWhere(server -> run.trees.get(server) == tree)) {
                    assertThat(chosen.digest()).as("seed %d", seed).isEqualTo(tree);
                }
            }
        }
    }

    @Test
    void aServerThatWentBackAloneJoinsTheMajorityThatStayed() {
        List<AcceptorState> stayed = Stream.of(2, 3)
                .map(server -> AcceptorState.first(server, THREE, 4, 9).deciding(new StateId(4, 9, 0, 7)))
                .toList();

        assertThat(Agreement.next(AcceptorState.first(1, THREE, 9, 9L << 32), stayed)
                        .action())
                .isEqualTo(Agreement.Action.DECIDE);
    }

    @Test
    void aStateIsIgnoredOnceZooKeeperHasServedAgain() {
        AcceptorState old = AcceptorState.first(1, THREE, 4, 4L << 32)
                .promising(new Ballot(1, 1))
                .adopting(new StateId(4, 4L << 32, 0, 7));
        AcceptorState later = AcceptorState.first(2, THREE, 5, 5L << 32 | 1);

        assertThat(Agreement.next(old, List.of(later)).action()).isEqualTo(Agreement.Action.GIVE_UP);
        assertThat(Agreement.next(later, List.of(old.deciding(old.seal().orElseThrow())))
                        .action())
                .isEqualTo(Agreement.Action.WAIT);
    }

    @Test
    void observersAndServersWithOtherVotersMakeNoMajority() {
        AcceptorState own = AcceptorState.first(3, THREE, 1, 9);

        assertThat(Agreement.next(
                                own,
                                List.of(
                                        AcceptorState.first(4, THREE, 1, 1),
                                        AcceptorState.first(2, Voters.of(Set.of(2, 3)), 1, 1)))
                        .action())
                .isEqualTo(Agreement.Action.WAIT);
    }

    @Test
    void theStateOfAnAcceptorHasItsDocumentedForm() {
        AcceptorState first = AcceptorState.first(2, THREE, 4, 17);
        AcceptorState decided = first.promising(new Ballot(5, 3))
                .adopting(new StateId(4, 18, 1000, -7))
                .deciding(new StateId(4, 18, 1000, -7));

        assertThat(first.text()).isEqualTo("1 2 1,2,3 4 17 0 -1 0 -1 0");
        assertThat(decided.text()).isEqualTo("1 2 1,2,3 4 17 5 3 5 3 1 4 18 1000 -7");
        assertThat(AcceptorState.parse(decided.text())).contains(decided);
        assertThat(AcceptorState.parse("1 2 1@7*10,2@7*0 4 17 0 -1 0 -1 0"))
                .contains(AcceptorState.first(2, new Voters(Map.of(1, new Vote(7, 10), 2, new Vote(7, 0))), 4, 17));
        assertThat(List.of("", "2 2 1 4 17 0 -1 0 -1 0", "1 2 x 4 17 0 -1 0 -1 0", "1 2 1 4 17 0 -1 0 -1 1"))
                .allMatch(text -> AcceptorState.parse(text).isEmpty());
    }

    @Test
    void theLargestEnsembleFitsIntoAStateButALongerListIsNotParsed() {
        assertThat(AcceptorState.parse(stateWithVoters(255))).isPresent();
        assertThat(AcceptorState.parse(stateWithVoters(1000)).isPresent()).isFalse();
    }

    private static String stateWithVoters(int count) {
        Map<Integer, Vote> votes = new HashMap<>();
        for (int id = 0; id < count; id++) {
            votes.put(id, new Vote(Long.MAX_VALUE, Integer.MAX_VALUE));
        }
        return AcceptorState.first(1, new Voters(votes), Long.MAX_VALUE, Long.MAX_VALUE)
                .text();
    }

    @Test
    void aQuorumByOtherWeightsNeitherProposesNorFounds() {
        AcceptorState heavy = AcceptorState.first(1, Voters.decode("1@1*10,2@1*1,3@1*1"), 1, 7);
        AcceptorState second = AcceptorState.first(2, THREE, 1, 5);
        AcceptorState third = AcceptorState.first(3, THREE, 1, 5);
        AcceptorState serving = heavy.deciding(new StateId(1, 7, 0, 0));

        assertThat(List.of(
                        Agreement.next(heavy, List.of(second, third)),
                        Agreement.next(third, List.of(heavy, second)),
                        Agreement.next(third, List.of(serving, second))))
                .extracting(Agreement.Step::action)
                .containsOnly(Agreement.Action.WAIT);
    }

    @Test
    void aLateServerWithNewerWeightsJoinsIfItsQuorumsNeedAFounder() {
        List<AcceptorState> founders = Stream.of(1, 2)
                .map(id -> AcceptorState.first(id, Voters.decode("1@1*10,2@1*1,3@1*1"), 1, 7)
                        .deciding(new StateId(1, 7, 0, 0)))
                .toList();

        assertThat(Agreement.next(AcceptorState.first(3, THREE, 1, 5), founders).action())
                .isEqualTo(Agreement.Action.DECIDE);
    }
}
