package io.paddock.machine;

import io.paddock.command.ControlCodec;
import io.paddock.store.StateStore;
import io.paddock.tree.StateDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The last batch of each server. It ensures that every batch is applied once and in order, even if it arrives several
 * times. Only for the apply thread.
 *
 * <p>While an entry is in progress, this table is ahead of the published state, which no other thread can see.
 */
final class OriginTable implements ControlCodec.Origins {

    private record Origin(long incarnation, long sequence) {}

    private static final Origin UNKNOWN = new Origin(-1, 0);

    /**
     * The progress of a postponed batch is kept as an origin of its own, so that stores, snapshots and digests contain
     * it. Its sequence number consists of that of the batch and, in the
     * lowest bits, the number of finished requests.
     */
    private static final int PROGRESS_BITS = 20;

    private final Map<Integer, Origin> origins = new HashMap<>();

    /** Returns what to do with a batch. */
    Decision.Verdict verdictOf(int server, long incarnation, long sequence) {
        Origin last = origins.getOrDefault(server, UNKNOWN);
        if (incarnation < last.incarnation) {
            return Decision.Verdict.OUTDATED;
        }
        long lastSequence = incarnation == last.incarnation ? last.sequence : 0;
        if (sequence <= lastSequence) {
            return Decision.Verdict.DUPLICATE;
        }
        return sequence == lastSequence + 1 ? Decision.Verdict.APPLIED : Decision.Verdict.GAP;
    }

    @Override
    public long lastOf(int server, long incarnation) {
        Origin last = origins.getOrDefault(server, UNKNOWN);
        return last.incarnation == incarnation ? last.sequence : 0;
    }

    /** Returns how many requests of a batch earlier entries have finished. */
    int progressOf(int server, long incarnation, long sequence) {
        long last = lastOf(ControlCodec.progressOrigin(server), incarnation);
        return last >>> PROGRESS_BITS == sequence ? (int) (last - (sequence << PROGRESS_BITS)) : 0;
    }

    /** Sets how many requests of a batch are finished. Returns the change of the digest. */
    long progress(int server, long incarnation, long sequence, int finished) {
        return advance(ControlCodec.progressOrigin(server), incarnation, sequence << PROGRESS_BITS | finished);
    }

    /** Passes the origin with the progress of a server to {@code taker}. */
    void forProgress(int server, StateStore.OriginRestorer taker) {
        Origin last = origins.get(ControlCodec.progressOrigin(server));
        taker.restore(ControlCodec.progressOrigin(server), last.incarnation, last.sequence);
    }

    @Override
    public long incarnationOf(int server) {
        return origins.getOrDefault(server, UNKNOWN).incarnation;
    }

    /** Passes the last batch of every server to {@code taker}, ordered by server. */
    void forEach(StateStore.OriginRestorer taker) {
        new TreeMap<>(origins).forEach((server, last) -> taker.restore(server, last.incarnation, last.sequence));
    }

    /** Sets the last batch of a server. Returns the change of the digest. */
    long advance(int server, long incarnation, long sequence) {
        Origin last = origins.put(server, new Origin(incarnation, sequence));
        long before = last == null ? 0 : StateDigest.ofOrigin(server, last.incarnation, last.sequence);
        return StateDigest.ofOrigin(server, incarnation, sequence) - before;
    }
}
