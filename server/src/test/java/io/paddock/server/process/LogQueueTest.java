package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.apache.logging.log4j.core.config.Property;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 15, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogQueueTest {
    private static final String AUDIT = "io.paddock.audit";
    private static final String CONFIGURATION = """
            appender.file.type = File
            appender.file.name = file
            appender.file.fileName = DIRECTORY/log
            appender.file.layout.type = PatternLayout
            appender.file.layout.pattern = PATTERN%n
            appender.buffered.type = File
            appender.buffered.name = buffered
            appender.buffered.fileName = DIRECTORY/buffered
            appender.buffered.immediateFlush = false
            appender.other.type = File
            appender.other.name = other
            appender.other.fileName = DIRECTORY/other
            logger.audit.name = io.paddock.audit
            logger.audit.additivity = false
            logger.audit.appenderRef.other.ref = other
            logger.filtered.name = filtered
            logger.filtered.filter.level.type = ThresholdFilter
            logger.filtered.filter.level.level = info
            logger.filtered.filter.level.onMatch = ACCEPT
            logger.filtered.appenderRef.other.ref = other
            logger.filtered.appenderRef.other.level = warn
            logger.buffered.name = buffered
            logger.buffered.appenderRef.buffered.ref = buffered
            rootLogger.level = debug
            rootLogger.appenderRef.file.ref = file
            """;

    private final LoggerContext context = new LoggerContext("own");
    private final LogQueue queue = LogQueue.install(context, AUDIT, event -> {});
    private final Logger log = context.getLogger("io.paddock.Any");
    private final CompletableFuture<Boolean> thawed = new CompletableFuture<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        thawed.complete(true);
        context.close();
    }

    @Test
    void aBurstIsWrittenCompletelyAndInOrder() throws IOException {
        freeze("%message");
        List<String> burst = IntStream.range(0, 15_000)
                .mapToObj(i -> String.format(Locale.ROOT, "%0100d", i))
                .toList();

        burst.forEach(log::debug);

        assertThat(linesAfterThaw()).isEqualTo(burst);
        assertThat(queue.dropped().sum()).isZero();
    }

    @Test
    void aFullQueueDropsAndCountsMessagesButStillTakesAnError() throws IOException {
        freeze("%.-20message");
        String large = "x".repeat(LogQueue.WAITING_BYTES_MAX / 20);

        IntStream.range(0, 30).forEach(i -> log.warn(large));
        log.error(large.replace('x', 'e'));

        assertThat(queue.dropped().sum()).isEqualTo(22);
        assertThat(linesAfterThaw()).hasSize(10).endsWith("e".repeat(20));
    }

    @Test
    void theLogStatesHowManyMessagesAreMissingAndThenTakesNewOnes() throws IOException {
        freeze("%.-23message");
        String large = "x".repeat(LogQueue.WAITING_BYTES_MAX);

        IntStream.range(0, 13).forEach(i -> log.info(large));
        linesAfterThaw();
        log.info("again");

        assertThat(linesAfterThaw()).containsExactly("x".repeat(23), "dropped 12 log messages", "again");
    }

    @Test
    void aMessageKeepsItsArgumentsThreadAndCaller() throws IOException {
        freeze("%thread %method %message");
        StringBuilder mutable = new StringBuilder("before");

        log.info("first");
        log.info("{}", List.of(mutable));
        mutable.append(" and after");

        assertThat(linesAfterThaw())
                .endsWith(Thread.currentThread().getName() + " aMessageKeepsItsArgumentsThreadAndCaller [before]");
    }

    @Test
    void theOperatorsFiltersAndAppendersStillApply() throws IOException {
        freeze("%message");
        Logger filtered = context.getLogger("filtered");

        filtered.debug("nowhere");
        filtered.info("in one file");
        filtered.warn("in both files");

        assertThat(linesAfterThaw()).containsExactly("in one file", "in both files");
        assertThat(directory.resolve("other")).hasContent("in both files");
    }

    @Test
    void anAuditLogWithItsOwnFileDoesNotWaitInTheQueue() throws IOException {
        freeze("%message");

        log.info("stuck");
        context.getLogger(AUDIT).info("audited");

        assertThat(directory.resolve("other")).hasContent("audited");
    }

    @Test
    void theLastMessageLeavesTheBufferOfTheOperatorsAppender() throws IOException {
        freeze("%message");
        log.info("stuck");
        context.getLogger("buffered").error("the reason");

        CompletableFuture<Void> finished = queue.finish();
        thawed.complete(true);
        finished.join();

        assertThat(directory.resolve("buffered")).hasContent("the reason");
    }

    /** Replaces the configuration by one whose root logger writes nothing before the thaw. */
    private void freeze(String pattern) throws IOException {
        Path file = Files.writeString(
                directory.resolve("log4j2.properties"),
                CONFIGURATION.replace("DIRECTORY", directory.toString()).replace("PATTERN", pattern));
        context.setConfiguration(ConfigurationFactory.getInstance().getConfiguration(context, "own", file.toUri()));
        AbstractAppender frozen = new AbstractAppender("frozen", null, null, true, Property.EMPTY_ARRAY) {
            @Override
            public void append(LogEvent event) {
                thawed.join();
            }
        };
        frozen.start();
        context.getConfiguration().getRootLogger().addAppender(frozen, null, null);
    }

    private List<String> linesAfterThaw() throws IOException {
        thawed.complete(true);
        queue.written().join();
        return Files.readAllLines(directory.resolve("log"));
    }
}
