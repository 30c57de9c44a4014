package io.paddock.cluster.beyond;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.http.EventStream.Event;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.DataReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Readers of changes on three servers, while clients write and the leader is killed and started again. */
final class ChangeFeedFaultsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int TIMEOUT_MS = 20_000;
    private static final int WRITERS = 6;
    private static final int READERS = 9;
    private static final int ROUNDS = 15;
    /** Long enough that the changes do not fit into the buffers of a connection. */
    private static final String DATA = "x".repeat(400);

    private static final String END = "/feed/end";

    private final List<PipeliningWriter> writers = new ArrayList<>();
    private final List<Integer> httpPorts = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Test
    void noChangeIsMissedOrReceivedTwice() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            try {
                for (ServerProcess server : ensemble.servers()) {
                    httpPorts.add(FreePorts.next());
                    start(server);
                }
                ensemble.awaitServing();
                run(ensemble);
            } catch (Exception | AssertionError failed) {
                ensemble.keepFiles();
                throw failed;
            } finally {
                writers.forEach(PipeliningWriter::stop);
                threads.shutdownNow();
            }
        }
    }

    private void start(ServerProcess server) throws IOException {
        server.startWith(List.of("-Dzookeeper.admin.serverPort=" + httpPorts.get(server.id() - 1)));
    }

    private void run(LocalEnsemble ensemble) throws Exception {
        List<InetSocketAddress> http = httpPorts.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
        try (RawClient client = open(ensemble)) {
            client.call(Requests.create(1, "/feed", "", 0), soon());
        }
        CountDownLatch now = new CountDownLatch(0);
        CountDownLatch later = new CountDownLatch(1);
        List<Future<List<Event>>> readers = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
            readers.add(threads.submit(new ResumingReader(http, i, "/feed", END, i == 0 ? later : now)));
        }
        List<InetSocketAddress> clientPorts =
                ensemble.servers().stream().map(ServerProcess::address).toList();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(new PipeliningWriter(clientPorts, i, DATA));
            threads.execute(writers.get(i));
        }

        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        writers.forEach(writer -> writer.permit(ROUNDS));
        awaitRounds(ROUNDS / 3);
        leader.kill9();
        awaitRounds(ROUNDS);
        writers.forEach(writer -> writer.permit(ROUNDS));
        start(leader);
        leader.awaitServing(soon());
        writers.forEach(writer -> writer.permit(ROUNDS));
        awaitRounds(3 * ROUNDS);
        writers.forEach(PipeliningWriter::stop);
        later.countDown();

        check(ensemble, readers);
    }

    private void awaitRounds(int rounds) throws InterruptedException {
        for (PipeliningWriter writer : writers) {
            soon().await("each writer continues", () -> writer.rounds() >= rounds);
        }
    }

    /** The versions of a znode count its changes, so they reveal missing and doubled ones. */
    private void check(LocalEnsemble ensemble, List<Future<List<Event>>> readers) throws Exception {
        threads.shutdown();
        List<DataReply> written = new ArrayList<>();
        try (RawClient client = open(ensemble)) {
            int xid = 0;
            Deadline deadline = soon();
            for (PipeliningWriter writer : writers) {
                deadline.await("the writers end", writer::hasEnded);
            }
            client.call(Requests.create(++xid, END, "", 0), soon());
            for (int i = 0; i < WRITERS; i++) {
                for (String path : PipeliningWriter.paths(i)) {
                    written.add(DataReply.of(client.call(Requests.getData(++xid, path), soon())));
                }
            }
        }
        List<Event> first = readers.get(1).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        for (Future<List<Event>> reader : readers) {
            assertThat(reader.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(first);
        }
        assertThat(first).extracting(Event::id).doesNotHaveDuplicates();
        assertThat(first).extracting(event -> Long.decode(event.field("zxid"))).isSorted();
        int changes = 2;
        for (int i = 0; i < WRITERS; i++) {
            for (String path : PipeliningWriter.paths(i)) {
                DataReply last = written.remove(0);
                List<Event> own = first.stream()
                        .filter(event -> event.field("path").equals(path))
                        .toList();
                for (int version = 0; version < own.size(); version++) {
                    assertThat(own.get(version).field("version")).isEqualTo("" + version);
                }
                assertThat(own).hasSize(last.version() + 1);
                assertThat(own.get(own.size() - 1).field("data")).isEqualTo(last.data());
                changes += own.size();
            }
        }
        assertThat(first).hasSize(changes);
        System.out.println(changes + " changes, " + READERS + " readers");
    }

    private static RawClient open(LocalEnsemble ensemble) throws IOException, InterruptedException {
        return RawClient.openSession(ensemble.servers().get(0).address(), TIMEOUT_MS);
    }

    private static Deadline soon() {
        return Deadline.in(TIMEOUT);
    }
}
