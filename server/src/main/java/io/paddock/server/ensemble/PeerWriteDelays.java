package io.paddock.server.ensemble;

import io.paddock.raft.Quorum;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.process.ServerTimer;
import io.paddock.server.request.pipeline.EnsembleDelay;
import io.paddock.server.request.state.PublishedState;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects the write delays of the voters from their statuses, for the {@link WriteDelayRule}. It asks only after this
 * server's clients have written some megabytes, and while they are delayed. So a quiet ensemble pays nothing.
 *
 * <p>The public methods are thread-safe. The others run in the timer's thread.
 */
public final class PeerWriteDelays implements EnsembleDelay {

    /** A small part of what a store can take without its disk. */
    private static final long UNASKED_BYTES_MAX = 4 << 20;

    private static final long ROUND_MS = 150;
    /** A voter that takes longer to answer does not count for the quorum. After a failure, it is left alone as long. */
    private static final long ANSWER_MS = 1_000;
    /** An older answer is out of date. */
    private static final long VALID_MS = 3_000;

    /** From ms for a byte to the unit of {@link Stat#WRITE_DELAY_NANOS}. */
    private static final double TO_NANOS_PER_KB = 1e9;

    private final int self;
    private final RaftNode raft;
    private final PublishedState published;
    private final PeerChannel peers;
    private final ServerTimer timer;
    private final WriteDelayRule rule = new WriteDelayRule();
    private final Map<Integer, Voter> others = new HashMap<>();

    private final AtomicLong unaskedBytes = new AtomicLong();
    private final AtomicBoolean isInRound = new AtomicBoolean();
    private final OptionalWork asking = new OptionalWork("measure the write delay of the ensemble");
    private volatile double msPerByte;

    /** Asks nobody before the first writes. */
    public PeerWriteDelays(int self, RaftNode raft, PublishedState published, PeerChannel peers, ServerTimer timer) {
        this.self = self;
        this.raft = raft;
        this.published = published;
        this.peers = peers;
        this.timer = timer;
    }

    /** Adds the present delay of this server's store to its statistics, which may be seconds old. */
    static ServerStats withDelay(ServerStats stats, PublishedState published) {
        return stats.with(Stat.WRITE_DELAY_NANOS, delayOf(published));
    }

    private static long delayOf(PublishedState published) {
        return Math.round(published.store().delayMsPerByte() * TO_NANOS_PER_KB);
    }

    /** Returns nothing for a server that cannot acknowledge writes. */
    private static OptionalLong delayIn(PeerStatus status) {
        return status.report().filter(PeerReport::isIntact).isPresent()
                ? OptionalLong.of(status.stats().get(Stat.WRITE_DELAY_NANOS).orElse(0))
                : OptionalLong.empty();
    }

    @Override
    public void written(int bytes) {
        if (unaskedBytes.addAndGet(bytes) >= UNASKED_BYTES_MAX) {
            beginRound();
        }
    }

    @Override
    public double msPerByte() {
        return msPerByte;
    }

    private void beginRound() {
        if (!isInRound.get() && isInRound.compareAndSet(false, true)) {
            later(0, this::ask);
        }
    }

    /** After a failure, only the delay of this server's own store applies until the next round. */
    private void later(long delayNanos, Runnable step) {
        timer.laterOrHalt(delayNanos, () -> {
            if (!asking.run(step)) {
                msPerByte = 0;
                others.clear();
                isInRound.set(false);
            }
        });
    }

    private void ask() {
        unaskedBytes.set(0);
        if (raft.isRunning()) {
            Quorum quorum = Quorum.ofMembers(raft.members());
            others.keySet().retainAll(quorum.voters());
            for (int id : quorum.voters()) {
                if (id != self) {
                    others.computeIfAbsent(id, Voter::new).ask();
                }
            }
        }
        later(TimeUnit.MILLISECONDS.toNanos(ROUND_MS), this::endRound);
    }

    private void endRound() {
        isInRound.set(false);
        decide();
    }

    private void decide() {
        long delay = others.isEmpty() || !raft.isRunning() ? 0 : ensembleDelay();
        msPerByte = delay / TO_NANOS_PER_KB;
        if (delay > 0 || unaskedBytes.get() >= UNASKED_BYTES_MAX) {
            beginRound();
        }
    }

    private long ensembleDelay() {
        Quorum quorum = Quorum.ofMembers(raft.members());
        Map<Integer, Long> delays = new HashMap<>();
        if (quorum.voters().contains(self)) {
            delays.put(self, delayOf(published));
        }
        others.forEach((id, voter) -> voter.delay().ifPresent(delay -> delays.put(id, delay)));
        return rule.decide(quorum, raft.leader(), delays, nowMs());
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Another voter, with at most one open request. */
    private final class Voter {
        private final int id;
        private OptionalLong answer = OptionalLong.of(0);
        private long answeredMs;
        private long askedMs;
        private boolean isAsked;

        Voter(int id) {
            this.id = id;
        }

        void ask() {
            if (isAsked || (answer.isEmpty() && nowMs() - answeredMs < ANSWER_MS)) {
                return;
            }
            isAsked = true;
            askedMs = nowMs();
            CompletionStage<Void> _ = peers.status(id)
                    .thenApply(PeerWriteDelays::delayIn)
                    .exceptionally(unreachable -> OptionalLong.empty())
                    .thenAccept(delay -> later(0, () -> answered(delay)));
        }

        private void answered(OptionalLong delay) {
            isAsked = false;
            answer = delay;
            answeredMs = nowMs();
            decide();
        }

        /** Returns nothing if the voter does not take part. */
        OptionalLong delay() {
            if (answer.isEmpty() || (isAsked && nowMs() - askedMs > ANSWER_MS)) {
                return OptionalLong.empty();
            }
            return nowMs() - answeredMs > VALID_MS ? OptionalLong.of(0) : answer;
        }
    }
}
