package io.paddock.server.admin.load;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.metrics.Load;
import io.paddock.server.metrics.RequestSamples;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Sums the samples of the last 20 to 30 seconds. Thread-safe; the threads that serve clients never call it. */
final class RecentRequests {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int PERIODS = 3;

    private final RequestSamples samples;
    private final LongSupplier nanos;

    @GuardedBy("this")
    private final Deque<Period> periods = new ArrayDeque<>();

    private record Period(long beginNanos, LoadSums sums) {}

    /** @param nanos a monotonic clock */
    RecentRequests(RequestSamples samples, LongSupplier nanos) {
        this.samples = samples;
        this.nanos = nanos;
        periods.add(new Period(nanos.getAsLong(), new LoadSums()));
    }

    /** Takes the new samples. */
    synchronized void collect() {
        LoadSums current = periods.getLast().sums();
        samples.drain(sample -> {
            Load load = new Load(sample.weight(), sample.weight() * sample.bytes(), 0);
            current.addClient(sample.session(), load);
            current.addPath(sample.session(), sample.path(), load);
        });
        long now = nanos.getAsLong();
        if (now - periods.getLast().beginNanos() >= PERIOD_NANOS) {
            periods.add(new Period(now, new LoadSums()));
        }
        if (periods.size() > PERIODS) {
            periods.remove();
        }
    }

    /** Returns requests and bytes per second. */
    synchronized LoadSums rates() {
        double seconds = Math.max(
                1, (nanos.getAsLong() - periods.element().beginNanos()) / (double) TimeUnit.SECONDS.toNanos(1));
        LoadSums rates = new LoadSums();
        periods.forEach(period -> rates.addRates(period.sums(), seconds));
        return rates;
    }
}
