package io.paddock.server.migration;

import io.paddock.server.process.Printable;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the progress of a takeover on, and logs each phase. Owned by one thread. */
public final class TakeoverProgress {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverProgress.class);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The status file has these names. */
    public enum Phase {
        IMPORTING,
        FOLLOWING,
        PROVING,
        CAUGHT_UP,
        STUCK,
        READY,
        AGREEING;

        private String prefix() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-') + ": ";
        }

        /** Returns whether the line of the status file shows this phase. */
        public boolean is(String status) {
            return status.startsWith("taking-over " + prefix());
        }
    }

    private final Consumer<String> listener;
    private Optional<Phase> phase = Optional.empty();
    private String last = "";
    private long reportedNanos;

    /** @param listener gets lines such as {@code caught-up: TEXT} */
    public TakeoverProgress(Consumer<String> listener) {
        this.listener = listener;
    }

    /** Within a phase before the agreement, leaves out texts that follow the previous one in less than a second. */
    void report(Phase now, String text) {
        boolean isNew = !phase.equals(Optional.of(now));
        if (!isNew
                && (text.equals(last) || (now != Phase.AGREEING && System.nanoTime() - reportedNanos < PERIOD_NANOS))) {
            return;
        }
        if (now == Phase.STUCK) {
            LOG.warn(
                    "cannot follow ZooKeeper's files until they change: {}"
                            + " (see docs/zookeeper/migrate.md#a-copy-is-rejected)",
                    text);
        } else if (isNew || now == Phase.AGREEING) {
            LOG.info("taking over from ZooKeeper: {}", text);
        }
        phase = Optional.of(now);
        last = text;
        reportedNanos = System.nanoTime();
        listener.accept(now.prefix() + Printable.of(text));
    }
}
