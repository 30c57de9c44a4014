package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Measures an {@link Application} once. Each step is one operation. */
final class ApplicationRun {
    static final int SESSIONS = 16;

    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final Duration LAST_STEP_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration OVERTIME_STEP = Duration.ofMillis(100);

    private final Ground ground;
    private final Application application;
    private final String root;
    /** Locked for each use. */
    private final Tally tally = new Tally();

    private volatile boolean isOver;

    ApplicationRun(Ground ground, Application application, String root) {
        this.ground = ground;
        this.application = application;
        this.root = root;
    }

    Figures run(Span span) {
        List<OfficialClient> sessions = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (int i = 0; i < SESSIONS; i++) {
                InetSocketAddress server =
                        ground.addresses().get(i % ground.addresses().size());
                sessions.add(
                        OfficialClient.connect(server.getHostString() + ":" + server.getPort(), SESSION_TIMEOUT_MS));
            }
            List<ZooKeeper> clients =
                    sessions.stream().map(OfficialClient::zookeeper).toList();
            prepare(clients);
            return measure(clients, new ExecutorCompletionService<>(threads), span);
        } catch (IOException | KeeperException failed) {
            throw new BenchFailure(failed.getMessage(), failed);
        } catch (ExecutionException failed) {
            throw new BenchFailure(failed.getCause().getMessage(), failed.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("interrupted", e);
        } finally {
            threads.shutdownNow();
            sessions.parallelStream().forEach(OfficialClient::close);
        }
    }

    private void prepare(List<ZooKeeper> clients) throws KeeperException, InterruptedException {
        Znodes.create(clients.get(0), root);
        application.prepare(clients.get(0), root);
        for (ZooKeeper client : clients) {
            client.sync(root);
        }
    }

    private Figures measure(List<ZooKeeper> clients, CompletionService<Void> workers, Span span)
            throws InterruptedException, ExecutionException {
        for (int i = 0; i < application.workers(); i++) {
            int number = i;
            Future<Void> _ = workers.submit(() -> work(clients, number));
        }
        runFor(workers, span.settling());
        CpuSpan cpu = CpuSpan.start(ground);
        long start = System.nanoTime();
        synchronized (tally) {
            tally.startMeasuring(start);
        }
        runFor(workers, span.measured());
        long latest = System.nanoTime() + span.overtime().toNanos();
        while (!hasMeasured() && System.nanoTime() - latest < 0) {
            runFor(workers, OVERTIME_STEP);
        }
        Figures figures;
        synchronized (tally) {
            long end = System.nanoTime();
            tally.stopMeasuring(end);
            figures = cpu.figures(tally, Duration.ofNanos(end - start));
        }
        isOver = true;
        for (int i = 0; i < application.workers(); i++) {
            if (!runFor(workers, LAST_STEP_TIMEOUT)) {
                throw new BenchFailure("a step took longer than " + LAST_STEP_TIMEOUT);
            }
        }
        return figures;
    }

    private boolean hasMeasured() {
        synchronized (tally) {
            return tally.operations() > 0;
        }
    }

    /** Waits until the time is over or a worker ends, and throws its failure. Returns whether one has ended. */
    private static boolean runFor(CompletionService<Void> workers, Duration time)
            throws InterruptedException, ExecutionException {
        Future<Void> ended = workers.poll(time.toNanos(), TimeUnit.NANOSECONDS);
        if (ended != null) {
            ended.get();
        }
        return ended != null;
    }

    private Void work(List<ZooKeeper> clients, int number) throws KeeperException, InterruptedException {
        for (long turn = 0; !isOver; turn++) {
            long begin = System.nanoTime();
            application.step(new Application.Worker(clients, ground.addresses().size(), root, number, turn));
            long now = System.nanoTime();
            synchronized (tally) {
                tally.replied(application.kind(), 0, now - begin, now);
            }
        }
        return null;
    }
}
