package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.compare.report.Mark;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Asks one server for its role again and again, in a thread of its own, and so also times its restarts. */
final class RoleSampler {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long PERIOD_MS = 150;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Mark> periods = new ArrayList<>();
    private final Thread thread;
    private long timedStartNanos;

    RoleSampler(Servers servers, ServerProcess server, Journal journal) {
        timedStartNanos = servers.startedNanos(server.id());
        thread = new Thread(() -> sample(servers, server, journal), "roles-" + server.id());
        thread.setDaemon(true);
        thread.start();
    }

    /** Uses {@code srvr}, because {@code mntr} is expensive for ZooKeeper. */
    static Mark.Kind role(ServerProcess server, Duration timeout) {
        try {
            String answer = new FourLetterClient(server.address(), timeout).answer("srvr");
            if (answer.contains("Mode: leader")) {
                return Mark.Kind.LEADER;
            }
            return answer.contains("Mode: follower") ? Mark.Kind.FOLLOWER : Mark.Kind.NO_ROLE;
        } catch (IOException unreachable) {
            return Mark.Kind.NO_ROLE;
        }
    }

    private void sample(Servers servers, ServerProcess server, Journal journal) {
        long fromMs = 0;
        Mark.Kind role = role(server, TIMEOUT);
        try {
            while (!stopped.await(PERIOD_MS, TimeUnit.MILLISECONDS)) {
                long askedMs = journal.nowMs();
                long startedNanos = servers.startedNanos(server.id());
                Mark.Kind next = role(server, TIMEOUT);
                if (next != Mark.Kind.NO_ROLE && startedNanos != timedStartNanos) {
                    journal.restart(journal.nowMs() - journal.ms(startedNanos));
                    timedStartNanos = startedNanos;
                }
                if (next != role) {
                    long changedMs = next == Mark.Kind.NO_ROLE ? askedMs : journal.nowMs();
                    add(server, role, fromMs, changedMs);
                    fromMs = changedMs;
                    role = next;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        add(server, role, fromMs, journal.nowMs());
    }

    private void add(ServerProcess server, Mark.Kind role, long fromMs, long toMs) {
        periods.add(new Mark("server " + server.id(), role, fromMs, toMs, role.title()));
    }

    /** Ends the thread, and returns a mark for each period with one role. */
    List<Mark> stop() throws InterruptedException {
        stopped.countDown();
        thread.join();
        return List.copyOf(periods);
    }
}
