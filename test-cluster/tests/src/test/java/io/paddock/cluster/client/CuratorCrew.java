package io.paddock.cluster.client;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Three Curator clients, each connected to its own server. They are new for each test; the ensemble is shared by all
 * tests of a class. Also provides threads for concurrent actions. Owned by the thread of the tests.
 */
final class CuratorCrew implements BeforeEachCallback, AfterEachCallback {
    /** The number of clients and of servers. */
    static final int SIZE = 3;

    static final long WAIT_TIMEOUT_SECONDS = 60;
    private static final int SESSION_TIMEOUT_MS = 20_000;

    private final List<CuratorFramework> clients = new ArrayList<>();
    private LocalEnsemble ensemble;
    private ExecutorService threads;
    private String root;

    /** Starts the ensemble. */
    void start(EnsembleSettings settings) throws IOException, InterruptedException {
        ensemble = LocalEnsemble.start(settings);
    }

    /** Stops the ensemble. */
    void stop() {
        ensemble.close();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        root = "/" + context.getRequiredTestMethod().getName();
        threads = Executors.newCachedThreadPool();
        for (int id = 1; id <= SIZE; id++) {
            CuratorFramework client = onServer(id).build();
            client.start();
            clients.add(client);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            ensemble.keepFiles();
        }
        threads.shutdownNow();
        clients.forEach(CuratorFramework::close);
        clients.clear();
    }

    /**
     * Returns a builder for a further client of this server. The client ignores the other servers in the ensemble's
     * configuration.
     */
    CuratorFrameworkFactory.Builder onServer(int id) {
        return CuratorFrameworkFactory.builder()
                .connectString(ensemble.server(id).connectString())
                .ensembleTracker(false)
                .sessionTimeoutMs(SESSION_TIMEOUT_MS)
                .retryPolicy(new RetryNTimes(20, 500));
    }

    /** The znode below which the current test works. */
    String root() {
        return root;
    }

    /** All clients. */
    List<CuratorFramework> clients() {
        return clients;
    }

    /** The client with this number, counted from 0. */
    CuratorFramework client(int number) {
        return clients.get(number);
    }

    /** Syncs the client. Afterwards it sees every acknowledged write, and its watchers have got all earlier events. */
    void catchUp(int number) throws Exception {
        // Curator's sync always runs in the background, where later reads can overtake it.
        CompletableFuture<Integer> result = new CompletableFuture<>();
        clients.get(number)
                .sync()
                .inBackground((client, event) -> result.complete(event.getResultCode()))
                .forPath("/");
        Code code = Code.get(result.get(WAIT_TIMEOUT_SECONDS, TimeUnit.SECONDS));
        if (code != Code.OK) {
            throw KeeperException.create(code);
        }
    }

    /** Whether the first client sees this znode. */
    boolean exists(String path) {
        try {
            return clients.get(0).checkExists().forPath(path) != null;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Runs all parts concurrently and waits for them. If one fails, throws the failure of the first one in the list.
     */
    <T> List<T> doAll(List<Callable<T>> parts) throws Exception {
        List<T> results = new ArrayList<>();
        for (Future<T> each : threads.invokeAll(parts, 2 * WAIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            results.add(each.get());
        }
        return results;
    }

    /** Runs an action of another client in the background. */
    <T> Future<T> meanwhile(Callable<T> part) {
        return threads.submit(part);
    }

    /** The deadline for every wait in a test. */
    static Deadline soon() {
        return Deadline.in(Duration.ofSeconds(WAIT_TIMEOUT_SECONDS));
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
