package io.paddock.server.process;

import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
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
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.appender.AsyncAppender;
import org.apache.logging.log4j.core.config.AppenderRef;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.NullConfiguration;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.filter.AbstractFilter;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.message.SimpleMessage;

/**
 * Writes the log of this process on a thread of its own, so that no other thread waits for a disk or a pipe, however the
 * operator has configured Log4j. If too many messages wait, it drops and counts new ones. Thread-safe.
 */
public final class LogQueue {

    /*
     * The first filter of each configured logger diverts its events into one AsyncAppender. That appender's thread hands
     * them to the same logger again, and then the filter lets them pass. See docs/decisions/0025-log-queue.md.
     *
     * The appender limits only the number of events, and reports a full queue on System.err, from the thread that logs.
     * So this class limits the bytes, and gives the appender more slots than those can fill.
     */

    /** The limit for the heap of waiting messages. */
    static final int WAITING_BYTES_MAX = 8 << 20;

    /** Only errors may use this part of the limit, so that a flood does not displace the reason for a stop. */
    private static final int ERROR_BYTES = 1 << 20;

    /** The heap of a waiting message without its characters. */
    private static final int EVENT_BYTES = 256;

    private static final int EXCEPTION_BYTES = 2048;

    /** For the report of a gap, and for the callers of {@link #written} and {@link #finish}. */
    private static final int SPARE_SLOTS = 1024;

    private final LoggerContext context;
    private final String directLogger;
    private final Consumer<LogEvent> listener;
    private final Logger log;
    private final AsyncAppender queue;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final LongAdder dropped = new LongAdder();

    /** While this is positive, a task that reports it waits in the queue. */
    private final AtomicLong unreported = new AtomicLong();

    /** The queue's thread, from its first event on. Java has no thread with the id 0. */
    private volatile long writerId;

    private LogQueue(LoggerContext context, String directLogger, Consumer<LogEvent> listener) {
        this.context = context;
        this.directLogger = directLogger;
        this.listener = listener;
        this.log = context.getLogger(LogQueue.class);
        Delivery delivery = new Delivery();
        delivery.start();
        // The operator's configuration would stop these appenders when Log4j reads it again.
        Configuration own = new NullConfiguration();
        own.addAppender(delivery);
        AsyncAppender.Builder<?> builder = AsyncAppender.newBuilder();
        builder.setName("log");
        builder.setConfiguration(own);
        builder.setAppenderRefs(new AppenderRef[] {AppenderRef.createAppenderRef(delivery.getName(), null, null)});
        builder.setBlocking(false);
        builder.setBufferSize(WAITING_BYTES_MAX / EVENT_BYTES + SPARE_SLOTS);
        builder.setIncludeLocation(true);
        this.queue = builder.build();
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
        log.queue.start();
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
            enqueue(() -> {
                output.println(line);
                waitingBytes.addAndGet(-bytes);
            });
        }
    }

    /** Completes when the messages that were logged before this call are written, which may be never. */
    CompletableFuture<Void> written() {
        return CompletableFuture.runAsync(() -> {}, this::enqueue);
    }

    /**
     * Like {@link #written}, and then stops the operator's appenders, which empties their own buffers and queues. Later
     * messages are lost.
     */
    CompletableFuture<Void> finish() {
        // If the context itself stopped, the next new logger would create another one, which opens the files again.
        return CompletableFuture.runAsync(() -> context.getConfiguration().stop(), this::enqueue);
    }

    private void enqueue(Runnable task) {
        queue.append(Log4jLogEvent.newBuilder().setMessage(new Task(task)).build());
    }

    /** An empty queue takes a message of any size. */
    private boolean reserve(long bytes, long bytesMax) {
        long before = waitingBytes.getAndUpdate(waiting -> fits(waiting, bytes, bytesMax) ? waiting + bytes : waiting);
        if (fits(before, bytes, bytesMax)) {
            return true;
        }
        dropped.increment();
        if (unreported.getAndIncrement() == 0) {
            enqueue(this::reportGap);
        }
        return false;
    }

    private static boolean fits(long waiting, long bytes, long bytesMax) {
        return waiting == 0 || waiting + bytes <= bytesMax;
    }

    private void reportGap() {
        long count = unreported.getAndSet(0);
        log.warn("dropped {} log messages, because the log's disk or pipe did not take them in time", count);
    }

    private static long bytesOf(LogEvent event) {
        return bytesOf(event.getMessage().getFormattedMessage()) + (event.getThrown() == null ? 0 : EXCEPTION_BYTES);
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
            if (Thread.currentThread().getId() == writerId || directLogger.equals(event.getLoggerName())) {
                return configured.filter(event);
            }
            listener.accept(event);
            boolean isError = event.getLevel().isMoreSpecificThan(Level.ERROR);
            if (reserve(bytesOf(event), isError ? WAITING_BYTES_MAX : WAITING_BYTES_MAX - ERROR_BYTES)) {
                // Finding the caller's line is expensive, and only possible on its thread.
                event.setIncludeLocation(logger.requiresLocation());
                queue.append(event);
            }
            return Result.DENY;
        }
    }

    /** Receives the events on the queue's thread. */
    private final class Delivery extends AbstractAppender {
        Delivery() {
            super("delivery", null, null, true, Property.EMPTY_ARRAY);
        }

        @Override
        public void append(LogEvent event) {
            writerId = Thread.currentThread().getId();
            if (event.getMessage() instanceof Task task) {
                task.action.run();
                return;
            }
            Supplier<LoggerConfig> logger = () -> context.getConfiguration().getLoggerConfig(event.getLoggerName());
            try {
                logger.get().getReliabilityStrategy().log(logger::get, event);
            } finally {
                waitingBytes.addAndGet(-bytesOf(event));
            }
        }
    }

    /** Work for the queue's thread. It has the form of a message, because the queue takes nothing else. */
    private static final class Task extends SimpleMessage {
        private static final long serialVersionUID = 1;

        private final transient Runnable action;

        Task(Runnable action) {
            super("");
            this.action = action;
        }
    }
}
