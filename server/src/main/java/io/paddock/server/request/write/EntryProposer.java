package io.paddock.server.request.write;

import io.paddock.command.BatchHead;
import io.paddock.command.CommandCodec;
import io.paddock.command.EntryCodec;
import io.paddock.server.request.write.UnappliedBatches.Unapplied;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Packs the batches of all servers into log entries, on the leader, and limits the entries in progress.
 *
 * <p>Any thread may add and count. Only the thread in {@link WriteBatcher#move} proposes.
 */
final class EntryProposer {

    /** The maximum number of entries in progress if all of them are full or take long. */
    private static final int IN_FLIGHT_MAX = 4;

    /** The same if they only wait until this server has applied them. Ratis accepts twice as many. */
    private static final int UNAPPLIED_MAX = 512;

    /** An entry may take this long if it ends sessions with very many ephemerals. */
    static final long LONG_MS = 20;

    private final BatchSettings settings;
    private final EntryLog log;
    private final EntryClock clock;
    private final Runnable onApplied;
    private final Runnable onFailed;
    private final ForwardedBatches forwarded = new ForwardedBatches();

    /** The size of this server's waiting writes and of the batches in {@link #forwarded}. */
    private final AtomicLong waitingBytes = new AtomicLong();

    /** The number of writes in them. */
    private final AtomicInteger waitingWrites = new AtomicInteger();

    private final AtomicInteger entriesInFlight = new AtomicInteger();

    private final AtomicLong entryBytesInFlight = new AtomicLong();

    private final WriteCoalescing coalescing = new WriteCoalescing();

    /**
     * Whether this server's batch has the first place in the last entry. It alternates, because long writes fill an
     * entry, and those of other servers must not wait until this server has no more.
     */
    private boolean isOwnFirst;

    /** When the last entry was submitted, by {@link #clock}, which can go back. */
    private long submittedMs;

    /**
     * @param onApplied runs after an entry was applied
     * @param onFailed runs if the outcome of an entry is unknown
     */
    EntryProposer(BatchSettings settings, EntryLog log, EntryClock clock, Runnable onApplied, Runnable onFailed) {
        this.settings = settings;
        this.log = log;
        this.clock = clock;
        this.onApplied = onApplied;
        this.onFailed = onFailed;
    }

    void addForwarded(byte[] batch) {
        BatchHead head = CommandCodec.decodeHead(batch);
        countWaiting(head.requests(), batch.length);
        if (!forwarded.add(head, batch)) {
            countWaiting(-head.requests(), -batch.length);
        }
    }

    boolean hasForwarded() {
        return !forwarded.isEmpty();
    }

    void dropForwarded() {
        while (pollForwarded().isPresent()) {
            // The other server sends it again.
        }
    }

    private Optional<Map.Entry<BatchHead, byte[]>> pollForwarded() {
        Optional<Map.Entry<BatchHead, byte[]>> batch = forwarded.poll();
        batch.ifPresent(taken -> countWaiting(-taken.getKey().requests(), -taken.getValue().length));
        return batch;
    }

    /** The numbers are negative when writes leave. */
    void countWaiting(int writes, int bytes) {
        waitingWrites.addAndGet(writes);
        waitingBytes.addAndGet(bytes);
    }

    int waitingWrites() {
        return waitingWrites.get();
    }

    boolean isInFlight() {
        return entriesInFlight.get() > 0;
    }

    /**
     * A full entry gains nothing by waiting for the previous one. Nor does any client gain if this server is slow at
     * applying that one, because the client's own server may be done with it.
     */
    boolean hasRoom() {
        int inFlight = entriesInFlight.get();
        if (inFlight < settings.entriesInFlightMax()
                || (inFlight < IN_FLIGHT_MAX && waitingBytes.get() >= settings.entryBytesMax())) {
            return true;
        }
        return Math.abs(clock.nowMs() - submittedMs) >= LONG_MS && (inFlight < IN_FLIGHT_MAX || awaitsOnlyApply());
    }

    /** Returns whether other servers can go on while this one is still applying, which may wait for its disk. */
    boolean awaitsOnlyApply() {
        return isInFlight() && hasRoomBelow(UNAPPLIED_MAX) && log.hasCommittedAll();
    }

    /** The entries in progress take no more memory than they may over a fast network. */
    boolean hasRoomToOverlap() {
        return hasRoomBelow(WritePace.IN_FLIGHT_MAX);
    }

    private boolean hasRoomBelow(int entriesMax) {
        return entriesInFlight.get() < entriesMax
                && entryBytesInFlight.get() < (long) IN_FLIGHT_MAX * settings.entryBytesMax();
    }

    /** With several entries in progress, waiting would not help the next one. */
    private boolean coalesces() {
        return settings.entriesInFlightMax() == 1;
    }

    /** Returns whether the next entry need not wait for further writes. */
    boolean hasEnoughWrites() {
        return !coalesces() || coalescing.isEnough(waitingWrites.get());
    }

    /** Returns how long the next entry should still wait for further writes. */
    long coalescingNanos() {
        return !coalesces() || isInFlight() ? 0 : coalescing.waitNanos(waitingWrites.get(), System.nanoTime());
    }

    void answering() {
        coalescing.answering(waitingWrites.get());
    }

    /** Submits one entry in {@code term}. Returns false if no batch is waiting. */
    boolean propose(long term, Supplier<Optional<Unapplied>> ownBatch) {
        List<byte[]> batches = new ArrayList<>();
        isOwnFirst = !isOwnFirst;
        int writes = isOwnFirst ? addOwn(term, ownBatch.get(), batches) : 0;
        int bytes = batches.isEmpty() ? 0 : batches.get(0).length;
        while (bytes < settings.entryBytesMax()) {
            Optional<Map.Entry<BatchHead, byte[]>> other = pollForwarded();
            if (other.isEmpty()) {
                break;
            }
            batches.add(other.get().getValue());
            bytes += other.get().getValue().length;
            writes += other.get().getKey().requests();
        }
        if (!isOwnFirst && bytes < settings.entryBytesMax()) {
            writes += addOwn(term, ownBatch.get(), batches);
        }
        if (batches.isEmpty()) {
            return false;
        }
        submit(term, batches, writes);
        return true;
    }

    /** Adds this server's next batch, if any. Returns the number of its writes. */
    private static int addOwn(long term, Optional<Unapplied> own, List<byte[]> batches) {
        own.ifPresent(batch -> batches.add(batch.bytesIn(term)));
        return own.map(batch -> batch.requests().size()).orElse(0);
    }

    /** Submits one or more batches of this server again, whatever is in progress. */
    void proposeAgain(long term, List<Unapplied> batches) {
        List<byte[]> entry = new ArrayList<>();
        int bytes = 0;
        int writes = 0;
        for (Unapplied batch : batches) {
            byte[] encoded = batch.bytesIn(term);
            if (bytes + encoded.length > settings.entryBytesMax() && !entry.isEmpty()) {
                submit(term, entry, writes);
                entry = new ArrayList<>();
                bytes = 0;
                writes = 0;
            }
            entry.add(encoded);
            bytes += encoded.length;
            writes += batch.requests().size();
        }
        submit(term, entry, writes);
    }

    private void submit(long term, List<byte[]> batches, int writes) {
        entriesInFlight.incrementAndGet();
        coalescing.left(writes, System.nanoTime());
        byte[] entry = clock.stamp(batches);
        submittedMs = EntryCodec.timeMsOf(ByteBuffer.wrap(entry), 0);
        int bytes = entry.length;
        entryBytesInFlight.addAndGet(bytes);
        log.submit(term, entry, wasApplied -> {
            entryBytesInFlight.addAndGet(-bytes);
            coalescing.done(waitingWrites.get(), System.nanoTime());
            entriesInFlight.decrementAndGet();
            if (wasApplied) {
                onApplied.run();
            } else {
                onFailed.run();
            }
        });
    }
}
