package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.awaitWitness;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An operator restores the volumes of all voters, but not that of the observer. */
final class RestoredVolumesTest {
    private static final byte[] DATA = {1};
    private static final EnsembleSettings WITH_OBSERVER =
            EnsembleSettings.of(ServerKind.PADDOCK, 3).withObservers(1);

    @Test
    void copiesOfDifferentAgesContinueFromTheNewestAndReportTheRollback() throws Exception {
        FaultTrial.run(WITH_OBSERVER.embedded(), ensemble -> {
            List<Path> copies = new ArrayList<>();
            for (ServerProcess voter : ensemble.servers().subList(0, 3)) {
                createAt(voter, "/before-" + voter.id(), DATA);
                voter.stop();
                copies.add(voter.copyData());
                voter.start();
                voter.awaitServing(soon());
            }

            createAt(ensemble.server(4), "/lost", DATA);
            stopAndPutBack(ensemble, copies);

            assertThat(read(ensemble.server(1), "/before-3")).isEqualTo(DATA);
            assertThat(logOf(ensemble.server(1)) + logOf(ensemble.server(2))).contains("the ensemble was rolled back");
            assertOnlyTheObserverIsFenced(ensemble);
        });
    }

    @Test
    void anObserverThatKnowsMoreThanCopiesOfOneMomentStopsNoVoter() throws Exception {
        FaultTrial.run(WITH_OBSERVER, Set.of(1, 2, 3, 4), ensemble -> {
            createAt(ensemble.server(4), "/before", DATA);
            List<ServerProcess> voters = ensemble.servers().subList(0, 3);
            List<Path> copies = new ArrayList<>();
            for (ServerProcess voter : voters) {
                ServerJvm.kill9(voter);
                copies.add(voter.copyData());
            }
            for (ServerProcess voter : voters) {
                voter.start();
            }
            ensemble.awaitServing();
            awaitWitness(ensemble.server(4), voters.getFirst(), copies.getFirst());

            restore(ensemble, copies);

            assertOnlyTheObserverIsFenced(ensemble);
        });
    }

    @Test
    void anObserverThatHasFollowedOneRollbackIsFencedAfterASecondOneToTheSameCopies() throws Exception {
        FaultTrial.run(WITH_OBSERVER.embedded().withShortPeriods(), ensemble -> {
            List<Path> first = new ArrayList<>();
            List<Path> second = new ArrayList<>();
            for (ServerProcess voter : ensemble.servers().subList(0, 3)) {
                createAt(voter, "/before-" + voter.id(), DATA);
                voter.stop();
                first.add(voter.copyData());
                second.add(voter.copyData());
                voter.start();
                voter.awaitServing(soon());
            }
            ServerProcess observer = ensemble.server(4);
            stopAndPutBack(ensemble, first);
            observer.wipe();
            observer.start();
            createAt(observer, "/between", DATA);
            int logged = logOf(observer).length();

            stopAndPutBack(ensemble, second);
            for (int i = 0; i < 10; i++) {
                createAt(ensemble.server(1), "/after-" + i, DATA);
            }
            observer.start();

            awaitLog(observer, logged, "this server is out of service");
            assertThat(observer.words().role()).isEmpty();
        });
    }

    private static void stopAndPutBack(LocalEnsemble ensemble, List<Path> copies) throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            server.stop();
        }
        putBack(ensemble, copies);
    }

    private static void restore(LocalEnsemble ensemble, List<Path> copies) throws Exception {
        createAt(ensemble.server(4), "/lost", DATA);
        // The observer goes first, so that it learns of no term that the stopping voters begin.
        ServerJvm.kill9(ensemble.server(4));
        for (ServerProcess voter : ensemble.servers().subList(0, 3)) {
            voter.stop();
        }
        putBack(ensemble, copies);
    }

    private static void putBack(LocalEnsemble ensemble, List<Path> copies) throws Exception {
        for (int id = 1; id <= copies.size(); id++) {
            ensemble.server(id).putBack(copies.get(id - 1));
            ensemble.server(id).start();
        }
        ensemble.awaitServing();
    }

    private static void assertOnlyTheObserverIsFenced(LocalEnsemble ensemble) throws Exception {
        ServerProcess observer = ensemble.server(4);
        observer.start();
        awaitLog(observer, 0, "this server is out of service");

        assertThat(observer.words().role()).isEmpty();
        for (ServerProcess voter : ensemble.servers().subList(0, 3)) {
            createAt(voter, "/after-" + voter.id(), DATA);
        }
    }
}
