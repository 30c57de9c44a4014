package io.paddock.server.ensemble.replica;

import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.SingleFlight;
import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly compares this server's state with those of the other servers. If a majority of the voters agrees on another
 * state, this server stops serving.
 *
 * <p>Each server asks all others for their digests and judges only itself, so this also catches a wrong leader. It asks
 * nobody if no entry was applied since all servers agreed. Thread-safe.
 */
public final class DivergenceDetector {

    private static final Logger LOG = LoggerFactory.getLogger(DivergenceDetector.class);

    private final int self;
    private final Supplier<List<Sample>> digests;
    private final Supplier<List<RaftMember>> members;
    private final IntFunction<CompletionStage<PeerStatus>> status;
    private final ServerStatistics statistics;
    private final Executor executor;
    private final Consumer<String> withdraw;

    private final SingleFlight judging = new SingleFlight();

    private volatile boolean isWithdrawn;

    private volatile long agreedIndex = -1;

    /** Only for the comparison that is running. */
    private Set<Integer> reported = Set.of();

    /**
     * Creates a detector that has not compared anything.
     *
     * @param self this server's id
     * @param digests the digests of this server
     * @param members the ensemble, including this server
     * @param status requests the status of another server
     * @param statistics counts mismatches
     * @param executor runs the comparison; may be shared
     * @param withdraw stops this server from serving, and gets the reason; called at most once
     */
    public DivergenceDetector(
            int self,
            Supplier<List<Sample>> digests,
            Supplier<List<RaftMember>> members,
            IntFunction<CompletionStage<PeerStatus>> status,
            ServerStatistics statistics,
            Executor executor,
            Consumer<String> withdraw) {
        this.self = self;
        this.digests = digests;
        this.members = members;
        this.status = status;
        this.statistics = statistics;
        this.executor = executor;
        this.withdraw = withdraw;
    }

    /** Starts a comparison, unless nothing has changed. Does not block. */
    public void compare() {
        List<RaftMember> servers = members.get();
        if (isWithdrawn || servers.size() < 2 || newest(digests.get()) <= agreedIndex) {
            return;
        }
        List<Integer> others =
                servers.stream().map(RaftMember::id).filter(id -> id != self).toList();
        CompletionStage<Void> _ = PeerStatuses.of(others, status)
                .thenAcceptAsync(answers -> judge(servers, answers), task -> judging.runIn(executor, task))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.error(
                                "could not compare this server's state with that of the other servers; report it with this log",
                                failure);
                    }
                });
    }

    private static long newest(Collection<Sample> samples) {
        return samples.stream().mapToLong(Sample::index).max().orElse(-1);
    }

    private void judge(List<RaftMember> servers, Map<Integer, PeerStatus> answers) {
        Map<Integer, List<Sample>> reports = new HashMap<>();
        servers.forEach(server -> reports.put(server.id(), List.of()));
        answers.forEach((server, answer) -> reports.put(server, answer.digests()));
        // Read this server's digests last. If it follows, it has then applied the entries that the others reported.
        List<Sample> own = digests.get();
        reports.put(self, own);

        Optional<DigestComparison.Mismatch> mismatch = DigestComparison.compare(reports, RaftMember.votes(servers));
        if (mismatch.isPresent()) {
            report(mismatch.get());
        } else {
            noteAgreement(reports);
        }
    }

    /** Records the newest entry for which all servers have the same digest. */
    private void noteAgreement(Map<Integer, List<Sample>> reports) {
        Set<Sample> common = new HashSet<>(reports.get(self));
        reports.values().forEach(samples -> common.retainAll(Set.copyOf(samples)));
        agreedIndex = Math.max(agreedIndex, newest(common));
        reported = Set.of();
    }

    private void report(DigestComparison.Mismatch mismatch) {
        statistics.count(Counter.DIGEST_MISMATCHES_COUNT);
        if (mismatch.wrong().contains(self)) {
            String reason = "this server's state differs from that of the majority after log entry " + mismatch.index()
                    + " (" + mismatch.digests() + ")";
            if (!isWithdrawn) {
                isWithdrawn = true;
                withdraw.accept(reason);
            }
            return;
        }
        Set<Integer> now = mismatch.wrong().isEmpty() ? mismatch.samples().keySet() : mismatch.wrong();
        if (reported.equals(now)) {
            return;
        }
        reported = Set.copyOf(now);
        if (mismatch.wrong().isEmpty()) {
            LOG.error(
                    "the servers hold different states after log entry {}, and no majority agrees: {}"
                            + ". Stop the servers, keep their data, and restore a backup",
                    mismatch.index(),
                    mismatch.digests());
        } else {
            LOG.error(
                    "servers {} differ from the majority after log entry {}: {}"
                            + "; see docs/recover/servers.md#a-server-is-fenced",
                    mismatch.wrong(),
                    mismatch.index(),
                    mismatch.digests());
        }
    }
}
