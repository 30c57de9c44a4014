package io.paddock.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Long writes that many clients send at the same time. Together they are larger than the heap of each server. */
final class LongWritesTest {
    /** The clients send no pings while their writes wait for memory, which takes long on a busy machine. */
    private static final int TIMEOUT_MS = 600_000;

    private static final int CLIENTS = 160;
    private static final int DATA_BYTES = 1_000_000;
    private static final int SEQUENTIAL = 2;

    @Test
    void manyLongWritesAreStoredWhileOtherClientsAreServedAndSurviveARestart() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(KindsUnderTest.first(), 3)
                .withConfig("maxSessionTimeout", Integer.toString(TIMEOUT_MS))
                .withJvmArgument("-Xmx128m");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            writeAtOnce(ensemble);

            for (ServerProcess server : ensemble.servers()) {
                server.kill9();
            }
            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }

            ensemble.awaitServing();
            for (ServerProcess server : ensemble.servers()) {
                assertHasAll(server);
            }
        }
    }

    private static void writeAtOnce(LocalEnsemble ensemble) throws Exception {
        Request write = Requests.create(1, "/long", "x".repeat(DATA_BYTES), SEQUENTIAL);
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        List<RawClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < CLIENTS; i++) {
                ServerProcess server =
                        ensemble.servers().get(i % ensemble.servers().size());
                // The memory budget must stay the same when connections end.
                RawClient.openSession(server.address(), TIMEOUT_MS).close();
                clients.add(RawClient.openSession(server.address(), TIMEOUT_MS));
            }
            List<Future<Integer>> errors = new ArrayList<>();
            for (RawClient client : clients) {
                errors.add(threads.submit(() -> client.call(write, soon()).error()));
            }

            for (ServerProcess server : ensemble.servers()) {
                try (RawClient other = RawClient.openSession(server.address(), TIMEOUT_MS)) {
                    assertThat(other.call(Requests.setData(1, "/", "x"), soon()).error())
                            .isZero();
                }
            }
            for (Future<Integer> error : errors) {
                assertThat(error.get()).isZero();
            }
        } finally {
            threads.shutdownNow();
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    private static void assertHasAll(ServerProcess server) throws Exception {
        try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
            assertThat(client.call(Requests.sync(1, "/"), soon()).error()).isZero();
            for (int i = 0; i < CLIENTS; i++) {
                assertThat(client.call(Requests.exists(i + 2, String.format(Locale.ROOT, "/long%010d", i)), soon())
                                .error())
                        .isZero();
            }
        }
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
