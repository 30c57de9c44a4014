package io.paddock.server.storage.changes;

import io.paddock.server.storage.changes.EventFormat.End;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that sends recorded changes to all readers. Other threads only leave messages for it. */
final class ChangeDelivery {

    /*
     * Readers that have everything are in one group, which reads each new block once. The others wait for a sweep: a
     * second group, which begins where the last of them is, takes up more of them on its way, and joins the first group
     * at the end. A reader whose connection does not take more leaves its group until it does. So a slow reader costs a
     * bounded amount of memory, and delays nobody.
     */

    /** A reader with more unsent bytes leaves its group. */
    private static final int UNSENT_BYTES_MAX = 128 << 10;
    /** Beyond this, the readers that have been slow for longest are disconnected. They can resume. */
    private static final long ALL_UNSENT_BYTES_MAX = 64 << 20;
    /** How many blocks the sweep reads before it is the turn of the first group again. */
    private static final int SWEEP_STEPS = 8;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(ChangeDelivery.class);

    private final ChangeRecorder recorder;
    private final EventFormat format;
    private final BooleanSupplier isServing;
    private final Thread thread;
    private final Queue<Runnable> messages = new ConcurrentLinkedQueue<>();
    private final AtomicLong unsentBytes = new AtomicLong();
    private volatile boolean hasReaders;
    private volatile boolean isClosing;

    private final Set<FeedReader> readers = new LinkedHashSet<>();
    private final Set<FeedReader> waiting = new LinkedHashSet<>();
    private final Set<FeedReader> slow = new LinkedHashSet<>();
    private Optional<ReaderGroup> newest = Optional.empty();
    private Optional<ReaderGroup> sweep = Optional.empty();

    /** @param isServing whether this server has a leader, or will have one soon */
    ChangeDelivery(ChangeRecorder recorder, EventFormat format, BooleanSupplier isServing, ThreadFactory threads) {
        this.recorder = recorder;
        this.format = format;
        this.isServing = isServing;
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    /** Called after changes were recorded. Any thread. */
    void recorded() {
        if (hasReaders) {
            LockSupport.unpark(thread);
        }
    }

    /** Any thread. */
    private void post(Runnable message) {
        messages.add(message);
        LockSupport.unpark(thread);
    }

    /** Returns the counter for the unsent bytes of all readers. */
    AtomicLong unsentBytes() {
        return unsentBytes;
    }

    /** Begins to send changes. Any thread. */
    void add(FeedReader reader) {
        post(() -> {
            hasReaders = true;
            readers.add(reader);
            waiting.add(reader);
            reader.send(format.position(reader.cursor()), 0);
        });
    }

    /** Forgets a reader whose connection has ended. Any thread. */
    void remove(FeedReader reader) {
        post(() -> forget(reader));
    }

    private void forget(FeedReader reader) {
        leaveGroup(reader);
        slow.remove(reader);
        waiting.remove(reader);
        readers.remove(reader);
        hasReaders = !readers.isEmpty();
    }

    private void leaveGroup(FeedReader reader) {
        newest.ifPresent(group -> group.remove(reader));
        sweep.ifPresent(group -> group.remove(reader));
    }

    /** Called when a connection has taken everything. Any thread. */
    void sent(FeedReader reader) {
        if (reader.isSlow()) {
            post(() -> resume(reader));
        }
    }

    private void resume(FeedReader reader) {
        if (slow.remove(reader)) {
            reader.setSlow(false);
            waiting.add(reader);
        }
    }

    private void run() {
        long tickNanos = System.nanoTime();
        while (!isClosing) {
            for (Runnable next = messages.poll(); next != null; next = messages.poll()) {
                next.run();
            }
            if (!readers.isEmpty() && System.nanoTime() - tickNanos >= TICK_NANOS) {
                tickNanos = System.nanoTime();
                tick();
            }
            if (unsentBytes.get() > ALL_UNSENT_BYTES_MAX) {
                LockSupport.parkNanos(this, PAUSE_NANOS);
            } else if (!deliver() && messages.isEmpty() && !isClosing) {
                LockSupport.parkNanos(this, readers.isEmpty() ? Long.MAX_VALUE : TICK_NANOS);
            }
        }
        endAll(End.UNAVAILABLE);
    }

    /** Sends some changes. Returns whether there may be more. */
    private boolean deliver() {
        Optional<ChangeLog> log = recorder.log();
        if (readers.isEmpty() || log.isEmpty()) {
            endAll(End.UNAVAILABLE);
            return false;
        }
        try {
            assign(log.get());
            boolean hasMore = step(newest);
            for (int i = 0; i < SWEEP_STEPS && step(sweep); i++) {
                hasMore = true;
            }
            endSweep(log.get());
            return hasMore || sweep.isPresent() || !waiting.isEmpty();
        } catch (IOException | RuntimeException failed) {
            LOG.error(
                    "cannot read recorded changes, so their readers must read the tree again; check the disk", failed);
            endAll(End.LOST);
            return false;
        }
    }

    /** Lets waiting readers join a group. */
    private void assign(ChangeLog log) throws IOException {
        if (waiting.isEmpty()) {
            return;
        }
        try {
            if (isUnused(newest)) {
                newest = Optional.of(new ReaderGroup(new LogScan(log, log.end().cursor()), format));
            }
            join(newest.get());
            if (isUnused(sweep) && !waiting.isEmpty()) {
                Cursor begin = waiting.stream()
                        .map(FeedReader::cursor)
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
                sweep = Optional.of(new ReaderGroup(new LogScan(log, begin), format));
            }
            sweep.ifPresent(this::join);
        } catch (LostChangesException lost) {
            Cursor oldest = log.begin();
            end(waiting.stream().filter(reader -> reader.cursor().isBefore(oldest)), End.LOST);
        }
    }

    private static boolean isUnused(Optional<ReaderGroup> group) {
        return group.isEmpty() || group.get().isEmpty();
    }

    private void join(ReaderGroup group) {
        for (FeedReader reader : List.copyOf(waiting)) {
            if (!reader.cursor().isBefore(group.cursor())) {
                group.add(reader);
                waiting.remove(reader);
            }
        }
    }

    private boolean step(Optional<ReaderGroup> group) throws IOException {
        if (isUnused(group)) {
            return false;
        }
        try {
            return group.get().step(this::checkSpeed);
        } catch (LostChangesException lost) {
            LOG.debug("readers cannot continue", lost);
            end(group.get().readers().stream(), End.LOST);
            return false;
        }
    }

    private void checkSpeed(FeedReader reader) {
        if (reader.unsentBytes() > UNSENT_BYTES_MAX) {
            leaveGroup(reader);
            slow.add(reader);
            reader.setSlow(true);
            if (reader.unsentBytes() == 0) {
                resume(reader);
            }
        }
    }

    /** Once the sweep has reached the other group, its readers join that. */
    private void endSweep(ChangeLog log) {
        if (isUnused(sweep)) {
            sweep = Optional.empty();
        } else if (isUnused(newest)) {
            if (!sweep.get().cursor().isBefore(log.end().cursor())) {
                newest = sweep;
                sweep = Optional.empty();
            }
        } else if (!sweep.get().cursor().isBefore(newest.get().cursor())) {
            for (FeedReader reader : sweep.get().readers()) {
                sweep.get().remove(reader);
                newest.get().add(reader);
            }
            sweep = Optional.empty();
        }
    }

    /** Sends heartbeats, and ends the streams that cannot continue. */
    private void tick() {
        if (!isServing.getAsBoolean()) {
            endAll(End.UNAVAILABLE);
        }
        long nowNanos = System.nanoTime();
        newest.ifPresent(group -> group.readers().forEach(reader -> {
            if (nowNanos - reader.sentNanos() >= HEARTBEAT_NANOS) {
                if (group.cursor().isBefore(reader.cursor())) {
                    // This server does not reach what the reader has seen at another one.
                    end(Stream.of(reader), End.UNAVAILABLE);
                } else {
                    reader.send(format.position(group.cursor()), 0);
                }
            }
        }));
        sweep.ifPresent(group -> group.readers().forEach(reader -> {
            if (nowNanos - reader.sentNanos() >= HEARTBEAT_NANOS) {
                reader.send(format.position(reader.cursor().or(group.cursor())), 0);
            }
        }));
        long excessBytes = unsentBytes.get() - ALL_UNSENT_BYTES_MAX;
        for (FeedReader reader : List.copyOf(slow)) {
            if (excessBytes > 0) {
                excessBytes -= reader.unsentBytes();
                reader.abort();
                forget(reader);
            }
        }
    }

    private void endAll(End reason) {
        end(readers.stream(), reason);
    }

    private void end(Stream<FeedReader> ending, End reason) {
        byte[] event = format.end(reason);
        for (FeedReader reader : ending.toList()) {
            reader.end(event);
            forget(reader);
        }
    }

    /** Ends all streams and the thread. */
    void close() throws InterruptedException {
        isClosing = true;
        LockSupport.unpark(thread);
        thread.join();
    }
}
