package io.paddock.server;

import io.paddock.raft.FatalHandler;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.OnDemandThreads;
import io.paddock.server.request.audit.AuditThread;
import io.paddock.server.request.read.RecordLoader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;

/**
 * The thread pools of one server. Each does one kind of work, so that slow work delays only its own kind.
 *
 * @param loops carry the connections of clients, and wait only for the publish lock
 * @param peers carries the connections with other servers, and waits for no client
 * @param loaders read znodes from disk for clients
 * @param files follow and write other files, which may be on a frozen volume
 * @param handshakes run TLS and SASL handshakes, which may wait for other services
 * @param scans counts znodes, and lists watches and ephemerals for operators, which takes long in a large tree
 * @param words answers the other four-letter commands
 * @param operations runs operators' commands and changes of the ensemble, one at a time
 * @param duties runs the leader's periodic work that needs the publish lock, for which the timer must not wait
 * @param rights scans the tree to find out whether a client is an operator, for one client at a time
 * @param rules stores the access rules of the file, which waits for the other servers and the log
 * @param audit writes the audit log
 */
record ServerThreads(
        EventLoops loops,
        EventLoops peers,
        RecordLoader.Threads loaders,
        ExecutorService files,
        ExecutorService handshakes,
        ExecutorService scans,
        ExecutorService words,
        ExecutorService operations,
        ExecutorService duties,
        ExecutorService rights,
        ExecutorService rules,
        AuditThread audit)
        implements AutoCloseable {

    private static final int LOOPS_MIN = 2;
    private static final int LOADERS_MIN = 2;
    private static final int LOADERS_MAX = 8;
    /** A load may take some megabytes that no budget counts. */
    private static final long HEAP_OF_A_LOADER = 48L << 20;

    private static final int FILES_MAX = 2;
    private static final int HANDSHAKES_MAX = 32;
    private static final int SCANS_MAX = 2;
    private static final int WORDS_MAX = 2;

    /**
     * Starts the event loops. The other threads start with their first task.
     *
     * @param loops how many event loops, 0 for the usual number
     * @param halting stops the process if a thread fails
     */
    static ServerThreads start(int loops, FatalHandler halting) {
        EventLoops started = EventLoops.start(
                loops > 0 ? loops : usualLoops(Runtime.getRuntime().availableProcessors()));
        FatalHandler fatal = (reason, cause) -> {
            // A task that outlasts the loops has no connection left for its result.
            if (!(cause instanceof RejectedExecutionException && started.first().isShuttingDown())) {
                halting.halt(reason, cause);
            }
        };
        return new ServerThreads(
                started,
                EventLoops.startForPeers(),
                loaders(new NamedThreads("loader", fatal)),
                OnDemandThreads.atMost(FILES_MAX, new NamedThreads("files", fatal)),
                OnDemandThreads.atMost(HANDSHAKES_MAX, new NamedThreads("handshake", fatal)),
                OnDemandThreads.atMost(SCANS_MAX, new NamedThreads("scan", fatal)),
                OnDemandThreads.atMost(WORDS_MAX, new NamedThreads("word", fatal)),
                Executors.newSingleThreadExecutor(new NamedThreads("reconfig", fatal)),
                OnDemandThreads.atMost(1, new NamedThreads("duties", fatal)),
                OnDemandThreads.atMost(1, new NamedThreads("rights", fatal)),
                OnDemandThreads.atMost(1, new NamedThreads("rules", fatal)),
                new AuditThread(fatal));
    }

    private static RecordLoader.Threads loaders(ThreadFactory factory) {
        long affordable = Runtime.getRuntime().maxMemory() / HEAP_OF_A_LOADER;
        int each = (int) Math.max(LOADERS_MIN, Math.min(LOADERS_MAX, affordable));
        return new RecordLoader.Threads(
                OnDemandThreads.atMost(each, factory),
                OnDemandThreads.atMost(each, factory),
                OnDemandThreads.atMost(each, factory));
    }

    /**
     * Returns half of the processors. A loop with more clients answers more requests each time it wakes up, and the other
     * threads of a write need processors too.
     */
    static int usualLoops(int processors) {
        return Math.max(LOOPS_MIN, processors / 2);
    }

    /** Drops waiting tasks, except for lines of the audit log. */
    @Override
    public void close() {
        loops.close();
        peers.close();
        duties.shutdownNow();
        rights.shutdownNow();
        rules.shutdownNow();
        operations.shutdownNow();
        loaders.shutdownNow();
        files.shutdownNow();
        handshakes.shutdownNow();
        scans.shutdownNow();
        words.shutdownNow();
        audit.finish();
    }
}
