package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.Wait;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start that fails or is cancelled leaves nothing open that the next one in this process needs. */
@Tag("long")
final class FailedStartTest {

    private final int clientPort = FreePorts.next();
    private final int adminPort = FreePorts.next();
    private final int raftPort = FreePorts.next();
    private final int peerPort = FreePorts.next();
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private final AtomicInteger starts = new AtomicInteger();
    private volatile boolean isWaiting;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"store-1/LOCK/obstacle", "skipped-entries"})
    void aServerStartsAfterAFileHasMadeItsStartFail(String name) throws Exception {
        Path obstacle = directory.resolve(name);
        Files.createDirectories(obstacle.getParent());
        Files.writeString(obstacle, "unusable");

        assertThatThrownBy(loop("")::start).isInstanceOf(IOException.class);
        DurableFiles.deleteTree(directory.resolve(Path.of(name).getName(0)));

        assertStarts();
    }

    @ParameterizedTest
    @ValueSource(strings = {"peer", "client", "raft"})
    void aServerStartsAfterATakenPortHasMadeItsStartFail(String port) throws Exception {
        assertStarts();

        try (ServerSocket taken = listen(
                Map.of("peer", peerPort, "client", clientPort, "raft", raftPort).get(port))) {
            assertThatThrownBy(loop("")::start).hasStackTraceContaining(Integer.toString(taken.getLocalPort()));
        }

        assertStarts();
    }

    @Test
    void aStartAfterACutoverOutlastsAZooKeeperThatHoldsThePortForAMoment() throws Exception {
        try (ServerSocket zooKeeper = listen(clientPort)) {
            RestartLoop loop = loop("", attempt -> {
                if (attempt == 2) {
                    assertThatCode(zooKeeper::close).doesNotThrowAnyException();
                }
            });
            try {
                loop.startAwaitingPorts(Duration.ofMinutes(1));

                Wait.until("the server serves", () -> starts.get() == 1);
            } finally {
                loop.stop(PaddockServer::close);
            }
        }
    }

    @Test
    void aStartAfterACutoverFailsIfThePortStaysInUse() throws Exception {
        RestartLoop loop = loop("");

        try (ServerSocket taken = listen(clientPort)) {
            assertThatThrownBy(() -> loop.startAwaitingPorts(Duration.ofMillis(500)))
                    .hasMessageContainingAll("cannot listen on", Integer.toString(taken.getLocalPort()));
        }
    }

    @Test
    void aStartThatWaitsForItsEnsembleCanBeCancelled() throws Exception {
        RestartLoop loop = loop("server.2=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next());
        FutureTask<Boolean> running = run(loop);
        Wait.until("the wait for server 2", () -> isWaiting);

        assertThat(loop.stop(PaddockServer::close)).isFalse();

        running.get(1, TimeUnit.MINUTES);
        assertStarts();
    }

    /** A cancelled start would skip the wait for the quorum, although the other servers count on this one. */
    @Test
    void aServerThatServesBeforeItsStartHasReturnedIsStoppedLikeAnyOther() throws Exception {
        RestartLoop loop = loop("");
        FutureTask<Boolean> running;
        boolean hadStarted;

        // The start needs this monitor to return.
        synchronized (loop) {
            running = run(loop);
            Wait.until("the server serves", () -> starts.get() == 1);
            hadStarted = loop.stop(PaddockServer::stop);
        }

        running.get(1, TimeUnit.MINUTES);
        assertThat(hadStarted).isTrue();
    }

    @Test
    void aRunningServerRestartsToRebuildItsStore() throws Exception {
        assertStarts();
        RestartLoop loop = loop("");
        FutureTask<Boolean> running = run(loop);
        try {
            Wait.until("the second start", () -> starts.get() == 2);

            try (DirectoryStream<Path> tables = Files.newDirectoryStream(directory.resolve("store-1"), "*.sst")) {
                for (Path table : tables) {
                    Files.writeString(table, "corrupt", StandardOpenOption.WRITE);
                }
            }

            Wait.until("the restart", () -> starts.get() == 3);
        } finally {
            loop.stop(PaddockServer::close);
        }
        running.get(1, TimeUnit.MINUTES);
        assertThat(halts).isEmpty();
    }

    private static FutureTask<Boolean> run(RestartLoop loop) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            loop.start();
            loop.run();
            return true;
        });
        new Thread(task, "restarts").start();
        return task;
    }

    private void assertStarts() throws Exception {
        // A server would start without this port.
        listen(adminPort).close();
        int before = starts.get();
        RestartLoop loop = loop("");
        loop.start();
        try {
            Wait.until("the server serves", () -> starts.get() > before);
        } finally {
            loop.stop(PaddockServer::close);
        }
        assertThat(halts).isEmpty();
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    private RestartLoop loop(String line) throws Exception {
        return loop(line, attempt -> {});
    }

    /** Calls {@code beforeStart} with the number of each attempt, from 1. */
    private RestartLoop loop(String line, IntConsumer beforeStart) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Files.writeString(directory.resolve("myid"), "1");
        Path file = Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory,
                        "tickTime=500",
                        "clientPortAddress=127.0.0.1",
                        "clientPort=" + clientPort,
                        "admin.serverAddress=127.0.0.1",
                        "admin.serverPort=" + adminPort,
                        "paddock.httpApi=true",
                        "standaloneEnabled=false",
                        "server.1=127.0.0.1:" + raftPort + ":" + peerPort,
                        line));
        return new RestartLoop(
                ConfigLoader.load(new String[] {file.toString()}, new Properties())
                        .config(),
                (reason, cause) -> halts.add(reason + ": " + cause),
                () -> {
                    beforeStart.accept(attempts.incrementAndGet());
                    return new Listener();
                });
    }

    private final class Listener implements StartListener {
        @Override
        public void waitingForPeers() {
            isWaiting = true;
        }

        @Override
        public void serving(HostPort address) {
            starts.incrementAndGet();
        }
    }
}
