package io.paddock.cluster.keeper;

import static io.paddock.cluster.keeper.KeeperClient.TIMEOUT_MS;
import static io.paddock.cluster.keeper.KeeperClient.awaitLog;
import static io.paddock.cluster.keeper.KeeperClient.partErrors;
import static io.paddock.cluster.keeper.KeeperClient.soon;
import static io.paddock.cluster.wire.KeeperRequests.ALL;
import static io.paddock.cluster.wire.KeeperRequests.ANY;
import static io.paddock.cluster.wire.KeeperRequests.EPHEMERAL;
import static io.paddock.cluster.wire.KeeperRequests.PERSISTENT;
import static io.paddock.cluster.wire.KeeperRequests.filteredList;
import static io.paddock.cluster.wire.KeeperRequests.listRecursive;
import static io.paddock.cluster.wire.KeeperRequests.listWithStatAndData;
import static io.paddock.cluster.wire.KeeperRequests.multi;
import static io.paddock.cluster.wire.KeeperRequests.multiRead;
import static io.paddock.cluster.wire.KeeperRequests.removeRecursive;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The widest, deepest and longest forms of the extensions, on a server with a heap of 128 MB that has just started. */
final class KeeperLimitsTest {

    private static final int NOT_EMPTY = -111;
    private static final int SYSTEM_ERROR = -1;
    /** With their parent, they are the largest subtree that one request deletes. */
    private static final int CHILDREN = 9_999;

    private static final int READERS = 8;
    private static final String LONG_PATH = "/" + "n".repeat(100_000);

    private static LocalEnsemble ensemble;
    private static ServerProcess server;

    private KeeperClient client;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .withConfig("paddock.keeperExtensions", "true")
                .withConfig("maxSessionTimeout", Integer.toString(TIMEOUT_MS))
                .withJvmArgument("-Xmx128m")
                .withJvmArgument("-XX:+ExitOnOutOfMemoryError"));
        server = ensemble.server(1);
        RawClient.openSession(server.address(), TIMEOUT_MS).close();
        try (KeeperClient writer = KeeperClient.connect(server)) {
            writer.create("/wide", "/large", "/large/few", "/large/many", "/deep");
            for (int i = 0; i < 4; i++) {
                createWithChildren(writer, "/wide/" + i, CHILDREN, "v".repeat(40));
            }
            for (int i = 0; i < 64; i++) {
                writer.create(List.of((i < 12 ? "/large/few/" : "/large/many/") + i), "v".repeat(1_000_000));
            }
            writer.create(
                    IntStream.rangeClosed(1, 33)
                            .mapToObj(level -> "/deep" + "/d".repeat(level))
                            .toList(),
                    "");
            writer.create("/bushy");
            writer.create(
                    IntStream.rangeClosed(1, 40)
                            .mapToObj(level -> "/bushy" + "/a".repeat(level))
                            .toList(),
                    "");
            writer.create(IntStream.range(0, 60).mapToObj(i -> "/bushy/b" + i).toList(), "");
            writer.create(List.of(LONG_PATH), "");
            for (int i = 0; i < 160; i++) {
                writer.create(List.of(LONG_PATH + "/" + i), "");
            }
        }
        server.stop();
        server.start();
        ensemble.awaitServing();
        RawClient.openSession(server.address(), TIMEOUT_MS).close();
    }

    private static void createWithChildren(KeeperClient writer, String parent, int count, String data)
            throws IOException {
        writer.create(parent);
        writer.create(IntStream.range(0, count).mapToObj(i -> parent + "/" + i).toList(), data);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @BeforeEach
    void connect() throws IOException {
        client = KeeperClient.connect(server);
    }

    @AfterEach
    void awaitAnEmptyBudget() throws Exception {
        client.close();
        soon().await("an empty budget", () -> {
            try {
                return "0".equals(server.words().monitor().get("zk_client_memory_bytes"));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    @Test
    void manyClientsGetListingsThatEachFillMuchOfTheBudget() throws Exception {
        Callable<List<Integer>> reader = () -> {
            try (KeeperClient own = KeeperClient.connect(server)) {
                return List.of(
                        own.bodyOf(listRecursive("/wide", ANY)).texts().size(),
                        own.bodyOf(listWithStatAndData("/large/few", ALL)).remaining() / 1_000_000,
                        own.bodyOf(listWithStatAndData("/wide/0", PERSISTENT))
                                .texts()
                                .size());
            }
        };
        ExecutorService threads = Executors.newFixedThreadPool(READERS);
        try {
            for (Future<List<Integer>> sizes : threads.invokeAll(Collections.nCopies(READERS, reader))) {
                assertThat(sizes.get()).containsExactly(4 * (CHILDREN + 1), 12, CHILDREN);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void readsThatExpandBeyondTheBudgetAreRefusedAndLogged() throws Exception {
        List<Request> parts = List.of(
                listRecursive("/", ANY),
                listWithStatAndData("/wide/1", ALL),
                filteredList("/wide/1", EPHEMERAL),
                filteredList("/wide/1", ALL),
                Requests.getData(1, "/large/few/0"));

        for (Request part : parts) {
            assertThat(client.errorOf(multiRead(Collections.nCopies(30_000, part))))
                    .isEqualTo(SYSTEM_ERROR);
        }
        assertThat(client.errorOf(listWithStatAndData("/large/many", ALL))).isEqualTo(SYSTEM_ERROR);
        assertThat(client.errorOf(listRecursive(LONG_PATH, ANY))).isEqualTo(SYSTEM_ERROR);

        assertThat(client.bodyOf(listRecursive(LONG_PATH, 10)).texts()).hasSize(10);
        assertThat(client.bodyOf(filteredList("/large/many", PERSISTENT)).texts())
                .hasSize(52);
        awaitLog(server, "listings or multiReads, because each exceeds 250000 znodes, 32 levels");
    }

    @Test
    void aMultiReadChecksFortyThousandMissingZnodes() throws Exception {
        List<Request> parts = IntStream.range(0, 40_000)
                .mapToObj(i -> Requests.exists(1, "/none" + i))
                .toList();

        assertThat(client.bodyOf(multiRead(parts)).remaining()).isEqualTo(9 * (parts.size() + 1));
    }

    @Test
    void aRecursiveListingDescendsThirtyTwoLevels() throws Exception {
        assertThat(client.bodyOf(listRecursive("/deep/d", ANY)).texts()).hasSize(32);
        assertThat(client.errorOf(listRecursive("/deep", ANY))).isEqualTo(SYSTEM_ERROR);
    }

    @Test
    void aRecursiveListingDoesNotFollowACachedChainBeyondWhatItsLimitNeeds() throws Exception {
        for (int level = 0; level < 40; level++) {
            assertThat(client.errorOf(filteredList("/bushy" + "/a".repeat(level), ALL)))
                    .isZero();
        }

        assertThat(client.bodyOf(listRecursive("/bushy", 70)).texts()).hasSize(70);
    }

    @Test
    void recursiveDeletionsStopAtTheLimitsForZnodesAndCost() throws Exception {
        client.create("/gone");
        createWithChildren(client, "/gone/a", CHILDREN, "");
        List<Request> all = IntStream.range(0, 4)
                .mapToObj(i -> removeRecursive("/wide/" + i, ANY))
                .toList();

        assertThat(client.errorOf(removeRecursive("/gone", ANY))).isEqualTo(NOT_EMPTY);
        assertThat(client.errorOf(removeRecursive(LONG_PATH, ANY))).isEqualTo(NOT_EMPTY);
        assertThat(partErrors(client.bodyOf(multi(all)))).contains(NOT_EMPTY);
        assertThat(client.errorOf(removeRecursive("/gone/a", ANY))).isZero();
        awaitLog(server, "at most 10000 znodes and 16 MB of cost");

        assertThat(client.bodyOf(listRecursive("/gone", ANY)).texts()).isEmpty();
        assertThat(client.bodyOf(filteredList("/wide/0", ALL)).texts()).hasSize(CHILDREN);
    }
}
