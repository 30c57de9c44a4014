package io.paddock.server.process;

import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Filter;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.filter.ThresholdFilter;

/** Leaves everything but errors out of the log of this process, until it is closed. */
public final class QuietLog implements AutoCloseable {
    private final Configuration log = ((LoggerContext) LogManager.getContext(false)).getConfiguration();
    private final Filter filter = ThresholdFilter.createFilter(Level.ERROR, Filter.Result.NEUTRAL, Filter.Result.DENY);

    public QuietLog() {
        log.addFilter(filter);
    }

    @Override
    public void close() {
        log.removeFilter(filter);
    }
}
