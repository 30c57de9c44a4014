package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.ZooKeeper;

/** For each sound server, a client that writes and an idle one. Each knows only its server. Owned by one thread. */
final class SoundClients implements AutoCloseable {
    /** Together more than the sockets to a server that reads nothing can buffer. */
    private static final int FIRST_LARGE_WRITES = 16;

    private static final int LARGE_BYTES = 900_000;
    private static final int WRITES_PER_LARGE_ONE = 20;

    private final Stall stall;
    private final StallLimits limits;
    private final Map<Integer, TimedWriter> writers = new LinkedHashMap<>();
    private final Map<Integer, OfficialClient> idle = new LinkedHashMap<>();

    SoundClients(Stall stall, StallLimits limits) {
        this.stall = stall;
        this.limits = limits;
    }

    /** Returns the size of an ordinary write, which the stall must be able to hit. */
    static int smallBytes(Stall stall) {
        return stall.kind() == StallKind.LARGE_PACKETS ? 4_000 : 10;
    }

    /** Opens the sessions of one more server. */
    void add(ServerProcess server) throws IOException, InterruptedException {
        int timeoutMs = Math.toIntExact(limits.lastingSession().toMillis());
        boolean isLarge = writers.isEmpty() && stall.load() == Stall.Load.LARGE;
        writers.put(
                server.id(),
                TimedWriter.of(
                        OfficialClient.connect(server.connectString(), timeoutMs),
                        number -> isLarge && (number < FIRST_LARGE_WRITES || number % WRITES_PER_LARGE_ONE == 0)
                                ? LARGE_BYTES
                                : smallBytes(stall)));
        idle.put(server.id(), OfficialClient.connect(server.connectString(), timeoutMs));
    }

    /** Begins the writes, unless the ensemble is to be idle. */
    void applyLoad() {
        if (stall.load() != Stall.Load.IDLE) {
            writers.values().forEach(TimedWriter::writeContinuously);
        }
    }

    /** Waits until the first large writes, if there are any, are acknowledged or overdue. */
    void awaitLargeWrites() throws InterruptedException {
        if (stall.load() == Stall.Load.LARGE && !writers.isEmpty()) {
            await(() -> first().acknowledged() >= FIRST_LARGE_WRITES);
        }
    }

    /** Sends one write to one server, and waits until it is acknowledged or overdue. */
    void writeToOne() throws InterruptedException {
        int count = first().writeOnce();
        await(() -> first().acknowledged() >= count);
    }

    /** Does the same for all servers. */
    void writeToAll() throws InterruptedException {
        Map<TimedWriter, Integer> counts = new LinkedHashMap<>();
        writers.values().forEach(writer -> counts.put(writer, writer.writeOnce()));
        await(() -> counts.entrySet().stream().allMatch(each -> each.getKey().acknowledged() >= each.getValue()));
    }

    private TimedWriter first() {
        return writers.values().iterator().next();
    }

    private void await(BooleanSupplier isDone) throws InterruptedException {
        while (!isDone.getAsBoolean() && problems().isEmpty()) {
            Deadline.pause();
        }
    }

    /** Returns the idle client of each server. A slow request in the session of a writer would count as a pause. */
    Map<Integer, ZooKeeper> sessions() {
        Map<Integer, ZooKeeper> sessions = new TreeMap<>();
        idle.forEach((id, client) -> sessions.put(id, client.zookeeper()));
        return sessions;
    }

    Duration longestPause() {
        return writers.values().stream()
                .map(TimedWriter::longestPause)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Returns a description of each broken promise so far. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        writers.forEach((id, writer) -> {
            Duration pause = writer.longestPause();
            if (pause.compareTo(limits.pause()) > 0) {
                problems.add("pause: a write at sound server " + id + " waited for " + pause.toMillis() + " ms");
            }
            writer.failure()
                    .ifPresent(failure ->
                            problems.add("sessions: a write at sound server " + id + " failed: " + failure.code()));
        });
        idle.forEach((id, client) -> {
            if (client.isExpired()) {
                problems.add("sessions: the session of an idle client of sound server " + id + " expired");
            }
        });
        return problems;
    }

    @Override
    public void close() {
        writers.values().forEach(TimedWriter::close);
        idle.values().forEach(OfficialClient::close);
    }
}
