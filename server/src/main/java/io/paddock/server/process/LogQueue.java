package io.paddock.server.process;

import java.io.PrintStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.core.Filter;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.filter.AbstractFilter;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.status.StatusLogger;

/**
 * Writes the log of this process on a thread of its own, so that no other thread waits for a disk or a pipe, however the
 * operator has configured Log4j. If too many messages wait, it drops and counts new ones. Thread-safe.
 *
 * <p>A server often logs to its data disk. A leader that blocks while it warns about that disk cannot resign, and its
 * heartbeats prevent an election. The bound of the queue is in bytes, because a message can contain a long path.
 *
 * <p>An {@code Async} appender in {@code conf} would miss the configurations of operators, and reports a full queue from
 * the thread that logs. Log4j's asynchronous loggers need another library, and limit only the number of messages.
 */
public final class LogQueue {

    /*
     * The first filter of each configured logger diverts its events into one queue. That queue's thread hands them to the
     * same logger again, and then the filter lets them pass.
     */

    /** The limit for the heap of waiting messages. */
    static final int WAITING_BYTES_MAX = 8 << 20;

    /** Only errors may use this part of the limit, so that a flood does not displace the reason for a stop. */
    private static final int ERROR_BYTES = 1 << 20;

    /** The heap of a waiting message without its characters. */
    private static final int EVENT_BYTES = 256;

    private static final int EXCEPTION_BYTES = 2048;

    private final LoggerContext context;
    private final String directLogger;
    private final Consumer<LogEvent> listener;
    private final Logger log;
    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final Thread writer = new Thread(this::write, "log");
    private final AtomicLong waitingBytes = new AtomicLong();
    private final LongAdder dropped = new LongAdder();

    /** While this is positive, a task that reports it waits in the queue. */
    private final AtomicLong unreported = new AtomicLong();

    private LogQueue(LoggerContext context, String directLogger, Consumer<LogEvent> listener) {
        this.context = context;
        this.directLogger = directLogger;
        this.listener = listener;
        this.log = context.getLogger(LogQueue.class);
    }

    /**
     * Queues all further events of this process, also after Log4j has read a changed configuration.
     *
     * @param directLogger the name of a logger that has its own thread, and bypasses the queue
     * @param listener sees each event before it is queued, on the thread that logs; it must not wait
     */
    public static LogQueue install(String directLogger, Consumer<LogEvent> listener) {
        return install((LoggerContext) LogManager.getContext(false), directLogger, listener);
    }

    static LogQueue install(LoggerContext context, String directLogger, Consumer<LogEvent> listener) {
        LogQueue log = new LogQueue(context, directLogger, listener);
        log.writer.setDaemon(true);
        log.writer.start();
        context.addPropertyChangeListener(change -> log.divertAll());
        log.divertAll();
        return log;
    }

    private synchronized void divertAll() {
        Configuration configuration = context.getConfiguration();
        divert(configuration.getRootLogger());
        configuration.getLoggers().values().forEach(this::divert);
    }

    private void divert(LoggerConfig logger) {
        Filter configured = logger.getFilter();
        if (configured instanceof Diversion) {
            return;
        }
        // Behind a filter that accepts an event, Log4j would not ask another one.
        logger.removeFilter(configured);
        logger.addFilter(new Diversion(logger, configured == null ? new AbstractFilter() {} : configured));
    }

    /** Returns the counter of dropped messages. Resetting it does not affect the warning about them. */
    public LongAdder dropped() {
        return dropped;
    }

    /** Prints a line that is no log message, after the messages that wait. */
    public void print(PrintStream output, String line) {
        long bytes = bytesOf(line);
        if (reserve(bytes, WAITING_BYTES_MAX)) {
            queue.add(() -> {
                output.println(line);
                waitingBytes.addAndGet(-bytes);
            });
        }
    }

    /** Completes when the messages that were logged before this call are written, which may be never. */
    CompletableFuture<Void> written() {
        return CompletableFuture.runAsync(() -> {}, queue::add);
    }

    /**
     * Like {@link #written}, and then stops the operator's appenders, which empties their own buffers and queues. Later
     * messages are lost.
     */
    CompletableFuture<Void> finish() {
        // If the context itself stopped, the next new logger would create another one, which opens the files again.
        return CompletableFuture.runAsync(() -> context.getConfiguration().stop(), queue::add);
    }

    private void write() {
        while (true) {
            try {
                queue.take().run();
            } catch (InterruptedException | RuntimeException | Error failed) {
                StatusLogger.getLogger().debug("a log message is lost", failed);
            }
        }
    }

    private void deliver(LogEvent event, long bytes) {
        Supplier<LoggerConfig> logger = () -> context.getConfiguration().getLoggerConfig(event.getLoggerName());
        try {
            // An appender with a buffer flushes it then.
            event.setEndOfBatch(queue.isEmpty());
            logger.get().getReliabilityStrategy().log(logger::get, event);
        } finally {
            waitingBytes.addAndGet(-bytes);
        }
    }

    /** An empty queue takes a message of any size. */
    private boolean reserve(long bytes, long bytesMax) {
        long before = waitingBytes.getAndUpdate(waiting -> fits(waiting, bytes, bytesMax) ? waiting + bytes : waiting);
        if (fits(before, bytes, bytesMax)) {
            return true;
        }
        dropped.increment();
        if (unreported.getAndIncrement() == 0) {
            queue.add(this::reportGap);
        }
        return false;
    }

    private static boolean fits(long waiting, long bytes, long bytesMax) {
        return waiting == 0 || waiting + bytes <= bytesMax;
    }

    private void reportGap() {
        long count = unreported.getAndSet(0);
        log.warn(
                "dropped {} log messages, because the log's disk or pipe did not take them in time"
                        + "; check that disk or the program that reads the output, or log less with"
                        + " PADDOCK_LOG_LEVEL",
                count);
    }

    private static long bytesOf(String text) {
        return EVENT_BYTES + (long) text.length() * Character.BYTES;
    }

    /** Replaces the filter of a logger. The configured filter decides later, on the queue's thread. */
    private final class Diversion extends AbstractFilter {
        private final LoggerConfig logger;
        private final Filter configured;

        Diversion(LoggerConfig logger, Filter configured) {
            this.logger = logger;
            this.configured = configured;
        }

        @Override
        public Result filter(LogEvent event) {
            if (writer.equals(Thread.currentThread()) || directLogger.equals(event.getLoggerName())) {
                return configured.filter(event);
            }
            listener.accept(event);
            boolean isError = event.getLevel().isMoreSpecificThan(Level.ERROR);
            long bytes = bytesOf(event.getMessage().getFormattedMessage())
                    + (event.getThrown() == null ? 0 : EXCEPTION_BYTES);
            if (reserve(bytes, isError ? WAITING_BYTES_MAX : WAITING_BYTES_MAX - ERROR_BYTES)) {
                // Finding the caller's line is expensive, and only possible on its thread.
                event.setIncludeLocation(logger.requiresLocation());
                LogEvent copy = Log4jLogEvent.createMemento(event).toImmutable();
                queue.add(() -> deliver(copy, bytes));
            }
            return Result.DENY;
        }
    }
}
