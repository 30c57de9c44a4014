package io.paddock.server.process;

import java.util.List;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Marker;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.impl.DefaultLogEventFactory;
import org.apache.logging.log4j.core.impl.LogEventFactory;
import org.apache.logging.log4j.message.Message;
import org.apache.logging.log4j.message.SimpleMessage;

/**
 * Escapes the message and the exceptions of every log event, before any appender or layout sees it. So a client cannot
 * forge a line, whichever class or library logs its text, and however the operator has configured Log4j. Immutable.
 */
public final class PrintableLog implements LogEventFactory {

    /*
     * Log4j's property log4j2.logEventFactory would be simpler. But Java's agent for JMX logs before the main method can
     * set it, and a file with that property in the jar would also change the logs of applications that embed a server.
     */

    /** Escapes all further events of this process, also after Log4j has read a changed configuration. */
    public static void install() {
        install((LoggerContext) LogManager.getContext(false));
    }

    static void install(LoggerContext log) {
        log.addPropertyChangeListener(change -> install(log.getConfiguration()));
        install(log.getConfiguration());
    }

    private static void install(Configuration configuration) {
        PrintableLog events = new PrintableLog();
        configuration.getRootLogger().setLogEventFactory(events);
        configuration.getLoggers().values().forEach(logger -> logger.setLogEventFactory(events));
    }

    @Override
    public LogEvent createEvent(
            String logger,
            Marker marker,
            String caller,
            Level level,
            Message message,
            List<Property> properties,
            Throwable thrown) {
        Message printable = new SimpleMessage(Printable.withTabs(String.valueOf(message.getFormattedMessage())));
        Throwable failure = thrown == null ? null : PrintableFailure.of(thrown);
        return DefaultLogEventFactory.getInstance()
                .createEvent(logger, marker, caller, level, printable, properties, failure);
    }
}
