package io.paddock.cluster.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.layout.PatternLayout;

/**
 * Gives each {@link EmbeddedServer} its own log file. A thread logs to the file of the thread that has created it.
 * Thread-safe.
 */
final class EmbeddedLogs extends AbstractAppender {
    private static final String PRODUCT = "io.paddock";
    private static final InheritableThreadLocal<Path> FILES = new InheritableThreadLocal<>();

    static {
        install();
    }

    private EmbeddedLogs(PatternLayout layout) {
        super("embedded", null, layout, true, Property.EMPTY_ARRAY);
    }

    private static void install() {
        LoggerContext context = (LoggerContext) LogManager.getContext(false);
        Configuration configuration = context.getConfiguration();
        EmbeddedLogs logs = new EmbeddedLogs(PatternLayout.newBuilder()
                .setPattern("%d{ISO8601} %thread %level %message%n%throwable")
                .build());
        logs.start();
        LoggerConfig product = new LoggerConfig(PRODUCT, Level.INFO, false);
        product.addAppender(logs, null, null);
        // Errors also reach the output of the tests.
        LoggerConfig root = configuration.getRootLogger();
        root.getAppenders().values().forEach(output -> product.addAppender(output, Level.ERROR, null));
        configuration.addLogger(PRODUCT, product);
        context.updateLoggers();
    }

    /** Returns a thread that is not started yet, and logs to this file. */
    static Thread thread(String name, Path file, Runnable task) {
        Thread thread = new Thread(
                () -> {
                    FILES.set(file);
                    task.run();
                },
                name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void append(LogEvent event) {
        Optional.ofNullable(FILES.get())
                .ifPresent(file -> append(file, getLayout().toByteArray(event)));
    }

    private static void append(Path file, byte[] line) {
        try {
            Files.write(file, line, StandardOpenOption.APPEND);
        } catch (NoSuchFileException deleted) {
            // A thread that all servers share has outlived the ensemble that created it.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
