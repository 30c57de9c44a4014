package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Servers that return with less than they have promised. Each test ends with three healthy servers. */
final class LostDataTest {

    private static final byte[] DATA = {1, 2, 3};
    private static final String WAITS = "this server waits until the other servers elect a leader without it";
    private static final String HEALED = "it votes again";

    @RegisterExtension
    static final EnsembleExtension SERVERS =
            new EnsembleExtension(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded());

    private final ServerProcess one = SERVERS.ensemble().server(1);
    private final ServerProcess two = SERVERS.ensemble().server(2);
    private final ServerProcess three = SERVERS.ensemble().server(3);

    @Test
    void anOldCopyDoesNotVoteAtItsSecondStartEitherAndHealsWhenTheOthersHaveALeader() throws Exception {
        ServerJvm.restart(one);
        three.stop();
        Path copy = three.copyData();
        three.start();
        createAt(three, "/before", DATA);
        two.stop();
        createAt(three, "/acknowledged", DATA);
        ServerJvm.kill9(one);
        three.stop();
        three.putBack(copy);
        int logged = logOf(three).length();

        two.start();
        ServerJvm.start(three);
        awaitLog(three, logged, "server 3 has lost its data");
        ServerJvm.kill9(three);
        logged = logOf(three).length();
        three.start();
        awaitLog(three, logged, WAITS + ": servers [1] are not taking part");

        assertThat(two.words().role()).isEmpty();
        one.start();
        awaitLog(three, logged, HEALED);
        assertThat(read(three, "/acknowledged")).isEqualTo(DATA);
        FaultTrial.assertEqualDigests(SERVERS.ensemble());
    }

    @Test
    void twoWipedServersWaitForTheDecisionOfAnOperatorAndThenTakeTheDataOfTheThird() throws Exception {
        createAt(one, "/kept", DATA);
        for (ServerProcess server : List.of(two, three)) {
            server.stop();
            server.wipe();
        }
        int loggedByTwo = logOf(two).length();
        int logged = logOf(three).length();
        two.start();
        three.start();
        awaitLog(three, logged, WAITS + ": servers [2] have lost their data too");

        two.stop();
        two.startWith(List.of("-Dpaddock.allowWipedServer=true"));

        awaitLog(two, loggedByTwo, HEALED);
        awaitLog(three, logged, HEALED);
        assertThat(read(three, "/kept")).isEqualTo(DATA);
        two.stop();
        two.start();
        two.awaitServing(FaultTrial.soon());
    }

    @Test
    void theNextServerCanBeReplacedAsSoonAsOneReportsItsMode() throws Exception {
        byte[] large = new byte[500_000];
        ServerJvm.restart(one);
        ServerProcess leader = Operator.makeLeader(SERVERS.ensemble(), one.id());
        for (int i = 0; i < 30; i++) {
            createAt(leader, "/large-" + i, large);
        }
        SERVERS.ensemble().awaitServing();

        two.stop();
        replaceDisk(two);
        ServerJvm.kill9(leader);
        replaceDisk(leader);

        assertThat(read(leader, "/large-29")).isEqualTo(large);
        try (Runbook runbook = new Runbook("one-server-has-lost-its-disk")) {
            runbook.awaitNext(
                    leader, report -> report.contains("The ensemble serves clients, and can lose 1 more server."));
        }
    }

    private static void replaceDisk(ServerProcess server) throws Exception {
        server.wipe();
        server.start();
        server.awaitServing(FaultTrial.soon());
    }
}
