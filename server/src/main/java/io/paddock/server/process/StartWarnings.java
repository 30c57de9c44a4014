package io.paddock.server.process;

import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;

/**
 * Passes each warning in the log to the {@link StartReport}, so that the operator sees it when starting the server. The
 * report ignores warnings after the first state.
 */
public final class StartWarnings extends AbstractAppender {

    private static final String PADDOCK = "io.paddock";

    private final StartReport report;

    private StartWarnings(StartReport report) {
        super("start-warnings", null, null, true, Property.EMPTY_ARRAY);
        this.report = report;
    }

    /** Starts passing on warnings. Initialises the log. */
    public static void passOnTo(StartReport report) {
        StartWarnings warnings = new StartWarnings(report);
        warnings.start();
        LoggerContext log = (LoggerContext) LogManager.getContext(false);
        log.getConfiguration().getLoggerConfig(PADDOCK).addAppender(warnings, Level.WARN, null);
    }

    @Override
    public void append(LogEvent event) {
        if (event.getLoggerName().startsWith(PADDOCK)) {
            report.warning(event.getMessage().getFormattedMessage());
        }
    }
}
