package io.paddock.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** The log of a run with simulated times. It contains the notes of the script and the log messages of the product. */
public final class Timeline {

    private static final int LINES_MAX = 20_000;
    private static final double NANOS_PER_S = 1e9;

    /** All runs share the loggers of woven classes. */
    private static Timeline inUse;

    private final Simulation simulation;
    private final Deque<Line> lines = new ArrayDeque<>();

    /** It is formatted only when it is printed, which few are. */
    private record Line(long nanos, String who, String what) {}

    /** Creates the log to which all loggers write from now on. */
    @SuppressWarnings("StaticAssignmentInConstructor")
    public Timeline(Simulation simulation) {
        this.simulation = simulation;
        inUse = this;
    }

    /** Adds a line. */
    public void note(String who, String what) {
        if (lines.size() == LINES_MAX) {
            lines.removeFirst();
        }
        lines.add(new Line(simulation.now(), who, what));
    }

    /** Passes all lines to {@code printer}, oldest first. */
    public void print(Consumer<String> printer) {
        for (Line line : lines) {
            printer.accept(String.format(
                    Locale.ROOT, "%10.6f  %-10s  %s", line.nanos() / NANOS_PER_S, line.who(), line.what()));
        }
    }

    /** Replaces {@link org.slf4j.LoggerFactory}. */
    public static final class Loggers {

        private Loggers() {}

        public static Logger getLogger(Class<?> type) {
            return getLogger(type.getSimpleName());
        }

        public static Logger getLogger(String name) {
            return new TimelineLogger(name.substring(name.lastIndexOf('.') + 1));
        }
    }

    private static final class TimelineLogger extends AbstractLogger {
        private static final long serialVersionUID = 1;

        TimelineLogger(String name) {
            this.name = name;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, Marker marker, String message, Object[] arguments, Throwable thrown) {
            Timeline timeline = inUse;
            if (timeline != null) {
                timeline.simulation.quietly(() -> {
                    String text = MessageFormatter.basicArrayFormat(message, arguments);
                    timeline.note(
                            timeline.simulation.currentProcess().toString(),
                            Thread.currentThread().getName() + " " + level + " " + name + " " + text
                                    + (thrown == null ? "" : " " + traceOf(thrown)));
                });
            }
        }

        private static String traceOf(Throwable thrown) {
            StringBuilder trace = new StringBuilder(thrown.toString());
            for (StackTraceElement element : thrown.getStackTrace()) {
                trace.append("\n                          at ").append(element);
            }
            return thrown.getCause() == null
                    ? trace.toString()
                    : trace + "\n                        caused by " + traceOf(thrown.getCause());
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isTraceEnabled(Marker marker) {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled(Marker marker) {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return true;
        }

        @Override
        public boolean isInfoEnabled(Marker marker) {
            return true;
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isWarnEnabled(Marker marker) {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled(Marker marker) {
            return true;
        }
    }
}
