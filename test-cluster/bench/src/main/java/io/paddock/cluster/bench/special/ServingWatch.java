package io.paddock.cluster.bench.special;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.time.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Detects when a server starts to serve clients. Polls it every few milliseconds in a thread of its own. */
final class ServingWatch {
    private final Instant began = Instant.now();
    private final FutureTask<Instant> served;

    private ServingWatch(InetSocketAddress server) {
        FourLetterClient words = new FourLetterClient(server, Duration.ofSeconds(2));
        served = new FutureTask<>(() -> {
            Deadline.in(OwnServers.SERVING_TIMEOUT)
                    .await(server + " serves", () -> words.role().isPresent());
            return Instant.now();
        });
    }

    /** Starts to poll. Call it before you start the server. */
    static ServingWatch begin(InetSocketAddress server) {
        ServingWatch watch = new ServingWatch(server);
        Thread thread = new Thread(watch.served, "serving-watch");
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    /** Waits until the server serves clients, and returns the time since polling began. */
    Duration sinceBegin() throws InterruptedException {
        return Duration.between(began, served());
    }

    /**
     * Waits until the server serves clients, and returns the time since its process started. If the system does not
     * provide that start, the result is that of {@link #sinceBegin}.
     */
    Duration sinceStartOf(OwnServers server) throws InterruptedException {
        Instant end = served();
        return Duration.between(server.startOf(0).orElse(began), end);
    }

    private Instant served() throws InterruptedException {
        try {
            return served.get();
        } catch (ExecutionException e) {
            throw new BenchFailure("the server does not serve: " + e.getCause().getMessage(), e);
        }
    }
}
