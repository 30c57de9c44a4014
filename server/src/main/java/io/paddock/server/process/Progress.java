package io.paddock.server.process;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows how far a long step has come: to a listener each second, and less often in the log. For one thread at a time. */
public final class Progress implements AutoCloseable {

    /** The bytes in the unit of that name. */
    public static final int MB = 1_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(Progress.class);
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int REPORTS_PER_LINE_MIN = 5;

    /** The pause between two lines of the log grows to this fraction of the time so far. */
    private static final int PAUSE_DIVISOR = 4;

    private final String step;
    private final String unit;
    private final Consumer<String> listener;
    private long reportedNanos = System.nanoTime();
    private long reports;
    private long nextLine = REPORTS_PER_LINE_MIN;

    /** @param listener gets a line for operators, and an empty one at the end */
    public Progress(String step, String unit, Consumer<String> listener) {
        this.step = step;
        this.unit = unit;
        this.listener = listener;
    }

    /** Creates one that only logs. */
    public Progress(String step, String unit) {
        this(step, unit, line -> {});
    }

    /** Records the amount that is done. The total is 0 if it is unknown. */
    public void reach(long done, long total) {
        long now = System.nanoTime();
        if (reports > 0 && now - reportedNanos < REPORT_NANOS) {
            return;
        }
        reportedNanos = now;
        String line = step + ", " + number(done) + (total > 0 ? " of " + number(total) : "") + " " + unit;
        listener.accept(line);
        if (++reports == nextLine) {
            nextLine += Math.max(REPORTS_PER_LINE_MIN, reports / PAUSE_DIVISOR);
            LOG.info("in progress: {}", line);
        }
    }

    private static String number(long amount) {
        return String.format(Locale.ROOT, "%,d", amount);
    }

    @Override
    public void close() {
        listener.accept("");
    }
}
