package io.paddock.server.request.audit;

import io.paddock.raft.FatalHandler;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.NamedThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the audit log: one thread, which starts with the first line. Any thread. */
public final class AuditThread {

    private static final Logger LOG = LoggerFactory.getLogger(AuditThread.class);
    private static final int WAIT_TIMEOUT_S = 5;

    private final ExecutorService executor;

    public AuditThread(FatalHandler fatal) {
        executor = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.MILLISECONDS,
                // AuditLog limits what waits here.
                new LinkedBlockingQueue<>(),
                new NamedThreads("audit", fatal),
                (lateLine, finished) -> lateLine.run());
    }

    /** The audit log, which names the user of this process; one that drops everything if it is not enabled. */
    public AuditLog log(boolean isEnabled, ServerStatistics statistics) {
        return isEnabled ? AuditLog.to(executor, System.getProperty("user.name"), statistics) : AuditLog.off();
    }

    /** Writes the lines that wait, and ends the thread. */
    public void finish() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(WAIT_TIMEOUT_S, TimeUnit.SECONDS)) {
                LOG.warn(
                        "the audit log is incomplete: its last lines could not be written within {} s"
                                + "; free space on its disk, or move that log",
                        WAIT_TIMEOUT_S);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
