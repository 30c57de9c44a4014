package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static io.paddock.cluster.fault.RecoverTool.recover;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An operator uses {@code paddock recover} after losses that the servers cannot repair by themselves. */
final class RecoverTest {

    private static final byte[] DATA = {1};
    private static final int NOT_STARTED = 1;
    private static final EnsembleSettings THREE =
            EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded();

    @Test
    void theLastServerContinuesAndAnOldOneGivesUpItsCopy() throws Exception {
        FaultTrial.run(THREE, ensemble -> {
            ServerProcess last = ensemble.server(1);
            ServerProcess old = ensemble.server(2);
            ServerProcess replaced = ensemble.server(3);
            createAt(last, "/kept", DATA);
            old.stop();
            replaced.stop();
            Operator.awaitOutage(last);

            try (Runbook lostQuorum = new Runbook("a-majority-is-gone");
                    Runbook returning = new Runbook("a-server-is-fenced")) {
                assertThat(lostQuorum.awaitNext(last, output -> output.contains("--from")))
                        .contains("Removed: servers 2, 3", "--from 1 " + last.config());
                assertThat(lostQuorum.confirmNext(last)).contains("Recovered");
                assertThat(recover(last, 1, "--from", "1", "--yes")).contains("would split it");
                createAt(last, "/later", DATA);
                assertThat(returning.confirmNext(old)).contains("Start server 2 now");
                assertThat(recover(old, 1, "--from", "1", "--yes")).contains("an earlier order waits");
                old.start();
                replaced.wipe();
                replaced.start();

                assertThat(read(old, "/later")).isEqualTo(DATA);
                assertThat(read(replaced, "/kept")).isEqualTo(DATA);
                lostQuorum.awaitHealthy(last);
                returning.awaitHealthy(old);
            }
        });
    }

    @Test
    void serversThatHaveAllLostTheirLogsContinueFromAStore() throws Exception {
        FaultTrial.run(THREE, ensemble -> {
            loseAllLogs(ensemble);
            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }
            for (ServerProcess server : ensemble.servers()) {
                awaitLog(server, 0, "its log is missing");
            }

            String best = recover(ensemble.server(3), 0).replaceAll("(?s).*--from (\\d).*", "$1");
            String result = recover(ensemble.server(Integer.parseInt(best)), 0, "--from", best, "--yes");

            assertThat(result).contains("Recovered: clients can use servers 1, 2, 3");
            assertKept(ensemble);
        });
    }

    @Test
    void allowWipedServerContinuesFromAStoreToo() throws Exception {
        FaultTrial.run(THREE, ensemble -> {
            loseAllLogs(ensemble);

            for (ServerProcess server : ensemble.servers()) {
                server.startWith(List.of("-Dpaddock.allowWipedServer=true"));
            }

            assertKept(ensemble);
        });
    }

    @Test
    void aStandaloneServerWithoutItsLogContinuesAtItsNextStart() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded(), ensemble -> {
            ServerProcess server = ensemble.server(1);
            loseAllLogs(ensemble);
            List<String> before = files(server);

            assertThat(recover(server, 0)).contains("stopped", "store", "--from 1");
            assertThat(files(server)).isEqualTo(before);
            Path lock = server.dataFolder().resolve("recovery.lock");
            try (FileChannel other = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                other.lock();
                assertThat(recover(server, 1, "--from", "1", "--yes")).contains("another run");
            }
            recover(server, 0, "--from", "1", "--yes");
            server.start();

            assertKept(ensemble);
        });
    }

    @Test
    void aStandaloneServerWithACorruptLogContinuesFromItsStore() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded(), ensemble -> {
            ServerProcess server = ensemble.server(1);
            createAt(server, "/kept", DATA);
            server.stop();
            Path mark = LogDamage.in(server).orElseThrow().resolveSibling("flushed");

            // The store has the corrupt entry, so the server cannot truncate the log.
            Files.move(mark, server.dataFolder().resolveSibling("flushed"));
            ServerJvm.start(server);
            assertRejectsItsLog(server);
            try (Runbook runbook = new Runbook("a-standalone-log-is-corrupt")) {
                assertThat(runbook.next(server)).contains("--from 1 " + server.config());
                runbook.confirmNext(server);
                server.start();

                assertKept(ensemble);
                runbook.awaitHealthy(server);
            }
        });
    }

    @Test
    void aStandaloneServerWithoutItsFlushMarkKeepsTheEntriesBeforeACorruptOne() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 1), Set.of(1), ensemble -> {
            ServerProcess server = ensemble.server(1);
            createAt(server, "/kept", DATA);
            createAt(server, "/last", DATA);
            ServerJvm.kill9(server);
            Path mark = LogDamage.in(server).orElseThrow().resolveSibling("flushed");
            server.start();
            assertRejectsItsLog(server);

            Files.move(mark, server.dataFolder().resolveSibling("flushed"));
            server.start();

            assertKept(ensemble);
            assertThat(logOf(server)).contains("truncating them");
            try (Runbook runbook = new Runbook("a-standalone-log-is-corrupt")) {
                runbook.skipTo("shell health");
                runbook.awaitHealthy(server);
            }
        });
    }

    @Test
    void allowWipedServerDoesNotContinueFromACorruptStore() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 2).embedded(), ensemble -> {
            loseAllLogs(ensemble);
            for (ServerProcess server : ensemble.servers()) {
                Files.writeString(server.dataFolder().resolve("store-1/CURRENT"), "");
                server.startWith(List.of("-Dpaddock.allowWipedServer=true"));
            }

            awaitLog(ensemble.server(1), 0, "cannot continue from this server, because its store is corrupt");

            assertThat(ensemble.server(2).words().role()).isEmpty();
        });
    }

    @Test
    void aFencedObserverGivesUpItsCopyWhileItRuns() throws Exception {
        FaultTrial.run(
                EnsembleSettings.of(ServerKind.PADDOCK, 1)
                        .embedded()
                        .withObservers(1)
                        .withConfig("standaloneEnabled", "false"),
                ensemble -> {
                    ServerProcess voter = ensemble.server(1);
                    ServerProcess observer = ensemble.server(2);
                    createAt(observer, "/before", DATA);
                    voter.stop();
                    Path copy = voter.copyData();
                    voter.start();
                    createAt(voter, "/lost", DATA);
                    read(observer, "/lost");
                    observer.stop();
                    voter.stop();
                    voter.putBack(copy);
                    voter.start();
                    createAt(voter, "/kept", DATA);
                    observer.start();
                    awaitLog(observer, 0, "this server is out of service");

                    try (Runbook runbook = new Runbook("a-server-is-fenced")) {
                        assertThat(runbook.confirmNext(observer)).contains("fenced", "Recovered");

                        assertKept(ensemble);
                        runbook.awaitHealthy(voter);
                    }
                });
    }

    private static void assertRejectsItsLog(ServerProcess server) throws Exception {
        assertThat(server.awaitExit(soon())).isEqualTo(NOT_STARTED);
        assertThat(logOf(server)).contains("the log is damaged", "docs/recover/servers.md#a-standalone-log-is-corrupt");
    }

    private static void loseAllLogs(LocalEnsemble ensemble) throws Exception {
        createAt(ensemble.server(1), "/kept", DATA);
        for (ServerProcess server : ensemble.servers()) {
            server.stop();
            Files.move(server.dataFolder().resolve("raft"), server.dataFolder().resolveSibling("lost-log"));
        }
    }

    private static void assertKept(LocalEnsemble ensemble) throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            assertThat(read(server, "/kept")).isEqualTo(DATA);
        }
    }

    private static List<String> files(ServerProcess server) throws IOException {
        try (Stream<Path> files = Files.walk(server.dataFolder())) {
            return files.map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }
}
