package io.paddock.server.request.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the znodes whose replies are too long for a client.
 *
 * <p>A Java client closes its connection as soon as it reads the length of a reply that exceeds its {@code
 * jute.maxbuffer}, and its own log does not name the znode. The server still sends every reply, as ZooKeeper does:
 * recipes read again after a reconnection, but not after an error.
 *
 * <p>Thread-safe.
 */
public final class LongReplies {

    private static final Logger LOG = LoggerFactory.getLogger(LongReplies.class);

    /** The default of {@code jute.maxbuffer} in Java clients. Shorter replies cause no loss of the connection. */
    static final int USUAL_BYTES_MAX = 0xfffff;
    /** The length of a reply without its data or names. */
    private static final int REST_BYTES = 88;
    /** A client closes the connection when it reads the first bytes, which takes no longer than this. */
    static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    static final long PAUSE_NANOS = TimeUnit.HOURS.toNanos(1);

    private static final int PATHS_MAX = 1_000;

    private final ServerStatistics statistics;
    private final LongSupplier nanoTime;

    /** When a loss was last logged, by path. */
    @GuardedBy("this")
    private final Map<String, Long> logged = new Recent<>(PATHS_MAX);

    /** @param nanoTime a monotonic clock, such as {@link System#nanoTime} */
    public LongReplies(ServerStatistics statistics, LongSupplier nanoTime) {
        this.statistics = statistics;
        this.nanoTime = nanoTime;
    }

    /** A map that forgets the entries that were not used for the longest time. */
    private static final class Recent<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1L;

        private final int sizeMax;

        private Recent(int sizeMax) {
            super(16, 0.75f, true);
            this.sizeMax = sizeMax;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > sizeMax;
        }
    }

    /** A reply that was sent. */
    private record Sent(String path, long bytes, long nanos) {
        private static final Sent NOTHING = new Sent("", 0, 0);
    }

    /** The long replies on one connection. */
    public final class OfConnection {
        /** The longest one of the last seconds. */
        @GuardedBy("LongReplies.this")
        private Sent last = Sent.NOTHING;

        /**
         * Called for each reply with data or children.
         *
         * @param path the znode whose data or children it contains
         * @param contentBytes the length of the data or the names
         */
        public void sent(String path, long contentBytes) {
            long bytes = contentBytes + REST_BYTES;
            if (bytes <= USUAL_BYTES_MAX) {
                return;
            }
            synchronized (LongReplies.this) {
                long now = nanoTime.getAsLong();
                if (now - last.nanos() > REACTION_NANOS || bytes > last.bytes()) {
                    last = new Sent(path, bytes, now);
                }
            }
        }

        /** Called when the connection has ended at the client's side. */
        public void lost(String address) {
            Sent sent;
            boolean isNew;
            synchronized (LongReplies.this) {
                sent = last;
                last = Sent.NOTHING;
                long now = nanoTime.getAsLong();
                if (sent.bytes() == 0 || now - sent.nanos() > REACTION_NANOS) {
                    return;
                }
                Long loggedNanos = logged.get(sent.path());
                isNew = loggedNanos == null || now - loggedNanos >= PAUSE_NANOS;
                if (isNew) {
                    logged.put(sent.path(), now);
                }
            }
            statistics.count(Counter.LONG_REPLIES_REJECTED);
            if (isNew) {
                LOG.warn(
                        "client {} closed its connection when it got a reply of {} bytes with the data or children of {}:"
                                + " raise jute.maxbuffer in the client",
                        address,
                        sent.bytes(),
                        sent.path());
            }
        }
    }
}
