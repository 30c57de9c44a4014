package io.paddock.cluster.faults.stall;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Keeps an obstruction up in the manner of a stall, until {@link #end}. Owned by one thread. */
final class Rhythm {
    private final CountDownLatch ended = new CountDownLatch(1);
    private final FutureTask<Boolean> task;

    private Rhythm(Obstruction obstruction, Stall.Manner manner, StallLimits limits, SplittableRandom random) {
        task = new FutureTask<>(() -> {
            switch (manner) {
                case STOP -> alternate(obstruction, () -> Duration.ofDays(1), () -> Duration.ZERO);
                case SLOW ->
                    alternate(
                            obstruction,
                            () -> limits.ticks(random.nextDouble(0.05, 0.3)),
                            () -> limits.ticks(random.nextDouble(0.002, 0.02)));
                case FLAP ->
                    alternate(
                            obstruction,
                            () -> limits.ticks(random.nextDouble(0.25, 1.5)),
                            () -> limits.ticks(random.nextDouble(0.05, 0.5)));
                case PULSE -> alternate(obstruction, () -> limits.ticks(1.5), () -> limits.ticks(0.5));
            }
            return true;
        });
    }

    /** Returns when the obstruction has begun. */
    static Rhythm begin(Obstruction obstruction, Stall.Manner manner, StallLimits limits, SplittableRandom random)
            throws IOException, InterruptedException {
        Rhythm rhythm = new Rhythm(obstruction, manner, limits, random);
        obstruction.begin();
        Thread thread = new Thread(rhythm.task, "stall");
        thread.setDaemon(true);
        thread.start();
        return rhythm;
    }

    private void alternate(Obstruction obstruction, Supplier<Duration> stopped, Supplier<Duration> free)
            throws IOException, InterruptedException {
        while (!endsWithin(stopped.get())) {
            obstruction.end();
            if (endsWithin(free.get())) {
                return;
            }
            obstruction.begin();
        }
        obstruction.end();
    }

    private boolean endsWithin(Duration time) throws InterruptedException {
        return ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns when the obstruction has ended. */
    void end() throws IOException, InterruptedException {
        ended.countDown();
        try {
            task.get();
        } catch (ExecutionException failed) {
            throw new IOException("cannot continue or end the stall", failed.getCause());
        }
    }
}
