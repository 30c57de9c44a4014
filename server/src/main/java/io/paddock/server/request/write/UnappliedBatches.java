package io.paddock.server.request.write;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.Request;
import io.paddock.server.request.PendingRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The batches that this server has made and not applied yet, oldest first. Thread-safe. */
final class UnappliedBatches {

    private static final long WAIT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** Sending so much again after each timeout does not congest a slow link. */
    private static final int FEW_BYTES = 8 << 10;

    @GuardedBy("this")
    private final Deque<Unapplied> batches = new ArrayDeque<>();

    @GuardedBy("this")
    private long cost;

    @GuardedBy("this")
    private long bytes;

    /** When the oldest batch was last sent or postponed, or became the oldest one. */
    @GuardedBy("this")
    private long silentSinceNanos;

    /** The number of requests of the oldest batch that have their outcome. */
    @GuardedBy("this")
    private int finished;

    /** Whether the state machine has postponed the oldest batch. It skips later ones until that is applied. */
    private volatile boolean isPostponed;

    /** Whether the postponed batch must be sent again. */
    private volatile boolean isDue;

    /**
     * A batch.
     *
     * @param bytes its encoding with all requests; send {@link #bytesIn} instead
     * @param cost its estimated cost beyond that of ordinary writes
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Unapplied(long sequence, byte[] bytes, List<PendingRequest> requests, long cost) {

        /** Returns the encoding for another server, which may append it in any term. */
        byte[] bytesToForward() {
            return bytesIn(ServerRequester.ANY_TERM);
        }

        /**
         * Returns the encoding for an entry of {@code term}, with a no-op for each write of another term, or that
         * is withdrawn. The sequence
         * number and the position of each request stay. So if an earlier copy is committed too, the state machine
         * still applies each position once, from the copy that reaches it first.
         */
        byte[] bytesIn(long term) {
            for (PendingRequest write : requests) {
                if (isOutdated(write, term)) {
                    return withoutOutdated(term);
                }
            }
            return bytes;
        }

        private static boolean isOutdated(PendingRequest write, long term) {
            return write.isWithdrawn() || ServerRequester.isOutdated(write, term);
        }

        private byte[] withoutOutdated(long term) {
            Batch batch = CommandCodec.decodeBatch(bytes);
            List<Request> current = new ArrayList<>(batch.requests());
            for (int i = 0; i < current.size(); i++) {
                if (isOutdated(requests.get(i), term)) {
                    current.set(i, new Request(0, current.get(i).owner(), List.of(), new Command.Sync()));
                }
            }
            return CommandCodec.encodeBatch(
                    new Batch(batch.server(), batch.incarnation(), sequence, batch.enforcesQuotas(), current));
        }
    }

    synchronized void add(Unapplied batch) {
        if (batches.isEmpty()) {
            silentSinceNanos = System.nanoTime();
        }
        batches.add(batch);
        cost += batch.cost();
        bytes += batch.bytes().length;
    }

    /**
     * Returns how much a further batch may cost. There is no room for one unless this is positive.
     *
     * @param overlaps whether more batches may be in progress than the settings allow, as long as they are not larger
     */
    synchronized long costLeft(BatchSettings settings, boolean overlaps) {
        boolean hasRoom = batches.size() < settings.batchesInFlightMax()
                || (overlaps
                        && batches.size() < WritePace.IN_FLIGHT_MAX
                        && bytes < (long) settings.batchesInFlightMax() * settings.batchBytesMax());
        return isPostponed || !hasRoom ? 0 : settings.costInFlightMax() - cost;
    }

    synchronized boolean contains(Predicate<PendingRequest> wanted) {
        return batches.stream().anyMatch(batch -> batch.requests().stream().anyMatch(wanted));
    }

    synchronized int size() {
        return batches.size();
    }

    /** Removes the oldest batch, and returns those of its requests that had no outcome before. */
    synchronized List<PendingRequest> remove(long sequence) {
        Unapplied oldest = oldest(sequence);
        List<PendingRequest> rest =
                oldest.requests().subList(finished, oldest.requests().size());
        batches.remove();
        cost -= oldest.cost();
        bytes -= oldest.bytes().length;
        finished = 0;
        isPostponed = false;
        isDue = false;
        silentSinceNanos = System.nanoTime();
        return rest;
    }

    /** Removes all batches up to this one, and returns those of their requests that had no outcome before. */
    synchronized List<PendingRequest> removeUpTo(long sequence) {
        List<PendingRequest> rest = new ArrayList<>();
        while (!batches.isEmpty() && batches.element().sequence() <= sequence) {
            rest.addAll(remove(batches.element().sequence()));
        }
        return rest;
    }

    /** Makes the oldest batch due. Returns those of its first {@code progress} requests that had no outcome before. */
    synchronized List<PendingRequest> postpone(long sequence, int progress) {
        List<PendingRequest> done = oldest(sequence).requests().subList(finished, progress);
        finished = progress;
        isPostponed = true;
        isDue = true;
        silentSinceNanos = System.nanoTime();
        return done;
    }

    @GuardedBy("this")
    private Unapplied oldest(long sequence) {
        Unapplied oldest = batches.peek();
        if (oldest == null || oldest.sequence() != sequence) {
            throw new IllegalStateException("expected batch " + sequence + " to be applied next but it is "
                    + (oldest == null ? "none" : oldest.sequence()));
        }
        return oldest;
    }

    synchronized PendingRequest unfinished() {
        return batches.element().requests().get(finished);
    }

    boolean isPostponed() {
        return isPostponed;
    }

    boolean isDue() {
        return isDue;
    }

    /** Returns the postponed batch, once each time that it was postponed. */
    synchronized Optional<Unapplied> takeDue() {
        Optional<Unapplied> due = isDue ? Optional.of(batches.element()) : Optional.empty();
        isDue = false;
        return due;
    }

    /** Returns the batches to send again if all may be lost. */
    synchronized List<Unapplied> takeAll() {
        batches.forEach(batch -> batch.requests().forEach(PendingRequest::withdrawIfAbandoned));
        silentSinceNanos = System.nanoTime();
        isDue = false;
        return isPostponed ? List.of(batches.element()) : List.copyOf(batches);
    }

    /** Returns whether the batches are so large that they should be sent again only if they are known to be lost. */
    synchronized boolean areLarge() {
        return bytes > FEW_BYTES;
    }

    /** Restarts the timeout. Returns the newest batch if it has no requests. */
    synchronized Optional<Unapplied> takeProbe() {
        silentSinceNanos = System.nanoTime();
        return Optional.ofNullable(batches.peekLast())
                .filter(batch -> batch.requests().isEmpty());
    }

    /** Returns whether nothing was heard of the oldest batch for long. */
    synchronized boolean isOverdue() {
        return !batches.isEmpty() && System.nanoTime() - silentSinceNanos > WAIT_TIMEOUT_NANOS;
    }
}
