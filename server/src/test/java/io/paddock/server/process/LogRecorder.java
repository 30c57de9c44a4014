package io.paddock.server.process;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;

/** Keeps what a class logs until it is closed. */
public final class LogRecorder extends AbstractAppender implements AutoCloseable {

    private final List<String> texts = new CopyOnWriteArrayList<>();
    private final Logger logger;

    private LogRecorder(Logger logger) {
        super("recorder", null, null, true, Property.EMPTY_ARRAY);
        this.logger = logger;
    }

    /** Begins. */
    public static LogRecorder of(Class<?> source) {
        LogRecorder recorder = new LogRecorder((Logger) LogManager.getLogger(source));
        recorder.start();
        recorder.logger.addAppender(recorder);
        return recorder;
    }

    @Override
    public void append(LogEvent event) {
        texts.add(event.getMessage().getFormattedMessage());
    }

    /** Returns the logged messages, oldest first. */
    public List<String> texts() {
        return texts;
    }

    @Override
    public void close() {
        logger.removeAppender(this);
        stop();
    }
}
