package io.paddock.server.ensemble.admission;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest answer of each peer. A peer has one call at a time: if TLS handshakes are slow because CPU time is
 * short, more of them would make each one slower still. Guarded by this.
 */
final class Probes {
    private static final Logger LOG = LoggerFactory.getLogger(Probes.class);

    /** A peer whose first answer takes longer counts as unreachable until that answer arrives. */
    private static final long FIRST_ANSWER_MS = 4_000;

    private final PeerNetwork network;
    private final LongSupplier clockMs;
    private final Runnable onResult;
    private final Map<Integer, Peer> peers = new TreeMap<>();

    Probes(PeerNetwork network, LongSupplier clockMs, Runnable onResult) {
        this.network = network;
        this.clockMs = clockMs;
        this.onResult = onResult;
    }

    /** The results at one moment. */
    record Results(Map<Integer, ProbeReply> replies, Set<Integer> unreachable) {}

    /** Returns the latest results. The caller must use them, because {@link #poll} may drop them afterwards. */
    synchronized Results results() {
        Results results = new Results(new TreeMap<>(), new TreeSet<>());
        peers.forEach((id, peer) -> {
            peer.isUnread = false;
            if (peer.reply.isPresent()) {
                results.replies().put(id, peer.reply.get());
            } else if (peer.hasFailed || (peer.isBusy && clockMs.getAsLong() - peer.calledMs > FIRST_ANSWER_MS)) {
                results.unreachable().add(id);
            }
        });
        return results;
    }

    /** The last answer of a peer is out of date, for example because that peer has started again. */
    synchronized void hasChanged(int id) {
        peers.computeIfAbsent(id, unknown -> new Peer()).isUrgent = true;
    }

    /** A peer has connected. Returns whether it counted as unreachable. */
    synchronized boolean hasAppeared(int id) {
        Peer peer = peers.get(id);
        if (peer == null || !peer.hasFailed) {
            return false;
        }
        peer.isUrgent = true;
        return true;
    }

    /**
     * Starts the calls that are due, and drops the results of peers that need none.
     *
     * @param known the peers that have an address
     * @param wanted those whose answers must stay current
     * @param counters those on disk
     */
    synchronized void poll(
            Set<Integer> known, Set<Integer> wanted, Set<Integer> announceTo, long pauseMs, RollbackCounters counters) {
        // A server that has started while it was no member must be probed if it becomes one again.
        peers.entrySet().removeIf(peer -> !known.contains(peer.getKey()) && !peer.getValue().isUrgent);
        peers.replaceAll((id, peer) -> known.contains(id) ? peer : Peer.urgent());
        for (int id : known) {
            Peer peer = peers.computeIfAbsent(id, unknown -> new Peer());
            if (peer.isBusy || peer.isUnread) {
                continue;
            }
            if (announceTo.contains(id) && peer.reply.isPresent()) {
                announce(id, peer);
            } else if (peer.isUrgent
                    || network.hasNewAddress(id)
                    || (wanted.contains(id) && clockMs.getAsLong() - peer.calledMs >= pauseMs)) {
                probe(id, peer, counters);
            } else if (!wanted.contains(id)) {
                peer.reply = Optional.empty();
                peer.hasFailed = false;
            }
        }
    }

    private void probe(int id, Peer peer, RollbackCounters counters) {
        peer.isUrgent = false;
        call(id, peer, network.probe(id), answer -> answer.replyOf(id, counters));
    }

    private void announce(int id, Peer peer) {
        call(id, peer, network.announce(id), _ -> peer.reply.orElseThrow().confirmed());
    }

    private <T> void call(int id, Peer peer, CompletionStage<T> call, Function<T, ProbeReply> reader) {
        peer.isBusy = true;
        peer.calledMs = clockMs.getAsLong();
        CompletionStage<T> _ = call.whenComplete((result, failure) -> {
            if (failure != null) {
                LOG.debug("server {} does not answer: {}", id, failure.toString());
            }
            synchronized (this) {
                peer.reply = failure == null ? Optional.of(reader.apply(result)) : Optional.empty();
                peer.hasFailed = failure != null;
                peer.calledMs = clockMs.getAsLong();
                peer.isBusy = false;
                peer.isUnread = true;
            }
            onResult.run();
        });
    }

    private static final class Peer {
        private Optional<ProbeReply> reply = Optional.empty();
        private boolean hasFailed;
        private boolean isBusy;
        private boolean isUnread;
        private boolean isUrgent;
        private long calledMs = Long.MIN_VALUE / 2;

        private static Peer urgent() {
            Peer peer = new Peer();
            peer.isUrgent = true;
            return peer;
        }
    }
}
