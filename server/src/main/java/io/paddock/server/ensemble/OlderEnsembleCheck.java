package io.paddock.server.ensemble;

import io.paddock.command.ClusterMetadata;
import io.paddock.command.EnsembleFormat;
import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.MovedAddresses;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.process.EventLoops;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.ensemble.peer.PeerSettings;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.peer.StatusClient;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.storage.DataDirectory;
import io.paddock.store.StoreException;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server out of a running ensemble that writes a format below {@link EnsembleFormat#OLDEST_WRITTEN}. It cannot
 * follow in such a format. As the leader, it would raise the format, which stops the servers that do not support it and
 * ends the way back to their release.
 *
 * <p>The check never stops a server once its own state or that of a peer has been raised. An old server that returns after
 * that is the one that has to go. Servers that are down do not count, because stopping all of them is the remedy.
 */
public final class OlderEnsembleCheck {
    private static final Logger LOG = LoggerFactory.getLogger(OlderEnsembleCheck.class);

    /** Only this release both supports the oldest written format, and leads without raising an ensemble to it. */
    private static final String PREVIOUS_RELEASE = "0.7.";

    /** A peer that takes longer counts as down. */
    private static final long ANSWER_MS = 3_000;

    /** A server reports the statistics that the previous request has made it collect, so a finding needs a second one. */
    private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private OlderEnsembleCheck() {}

    /**
     * Asks the listed servers, unless the stored state is raised already. Changes no file, neither here nor there.
     *
     * @throws IOException with the remedy, if this server must not start
     */
    public static void beforeStart(ServerConfig config) throws IOException {
        if (config.ensemble().isStandalone()) {
            return;
        }
        DataDirectory data = DataDirectory.of(config);
        Optional<ClusterMetadata> stored = storedMetadata(data);
        if (stored.filter(own -> own.format() >= EnsembleFormat.OLDEST_WRITTEN).isPresent()) {
            return;
        }
        long clusterId = stored.map(ClusterMetadata::clusterId).orElse(ClusterId.NONE);
        PeerSettings peers = MembershipFactory.peers(
                config,
                MembershipFactory.raft(config, OptionalInt.empty(), data.log(), new KeyFiles(), MovedAddresses.NONE));
        try (EventLoops loops = EventLoops.start(1);
                StatusClient client = new StatusClient(peers, loops)) {
            Optional<String> obstacle = confirmedObstacle(
                            clusterId,
                            () -> PeerStatuses.of(peers.others().keySet(), id -> client.status(
                                            id, peers.others().get(id))
                                    .orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS)))
                    .toCompletableFuture()
                    .join();
            if (obstacle.isPresent()) {
                throw new IOException(obstacle.get());
            }
        }
    }

    private static Optional<ClusterMetadata> storedMetadata(DataDirectory data) {
        try {
            if (!DurableFiles.exists(data.root())) {
                return Optional.empty();
            }
            Path store = data.store(data.newestStore());
            return DurableFiles.exists(store.resolve("CURRENT"))
                    ? Optional.of(CoordinationMachine.metadataOf(taker -> WriteBehindStore.readOrigins(store, taker)))
                    : Optional.empty();
        } catch (IOException | StoreException unreadable) {
            // The start reports that, or repairs the store.
            LOG.debug("cannot read the format of the store", unreadable);
            return Optional.empty();
        }
    }

    /** Completes with the obstacle that two rounds of answers in a row have shown. */
    static CompletionStage<Optional<String>> confirmedObstacle(
            long clusterId, Supplier<CompletableFuture<Map<Integer, PeerStatus>>> ask) {
        Supplier<CompletionStage<Optional<String>>> round =
                () -> ask.get().thenApply(answers -> obstacle(clusterId, answers));
        return round.get()
                .thenCompose(first -> first.isEmpty()
                        ? CompletableFuture.completedFuture(first)
                        : CompletableFuture.completedFuture(first).thenComposeAsync(same -> round.get(), AFTER_PAUSE));
    }

    /** Returns why a server whose own state is not raised must exit, with the remedy. */
    static Optional<String> obstacle(long clusterId, Map<Integer, PeerStatus> answers) {
        Map<Integer, PeerStatus> members = new TreeMap<>(answers);
        members.values().removeIf(status -> ClusterId.differ(clusterId, status.clusterId()));
        if (members.values().stream().anyMatch(status -> formatOf(status) >= EnsembleFormat.OLDEST_WRITTEN)) {
            return Optional.empty();
        }
        return members.entrySet().stream()
                .filter(peer -> peer.getValue().isOutdated())
                .findFirst()
                .map(peer -> "server " + peer.getKey() + " runs a release before 0.7.0, and this release cannot run next"
                        + " to it. Stop all servers, and then start them all with this release. Or start this server with"
                        + " its earlier release again, and first upgrade the ensemble to 0.7.0 (docs/operate/upgrades.md)")
                .or(() -> members.entrySet().stream()
                        .filter(peer -> isNotFinalized(peer.getValue()))
                        .findFirst()
                        .map(peer -> "server " + peer.getKey() + " still writes format " + formatOf(peer.getValue())
                                + ", and this release needs format " + EnsembleFormat.OLDEST_WRITTEN
                                + ". Start this server with 0.7.0, and run the shell's 'upgrade finalize' first. Or stop"
                                + " all servers, and then start them all with this release (docs/operate/upgrades.md)"));
    }

    /** A new ensemble has no transaction yet, and is about to raise its format. A starting server has no statistics. */
    private static boolean isNotFinalized(PeerStatus status) {
        return status.release().map(Release::version).orElse("").startsWith(PREVIOUS_RELEASE)
                && status.stats().get(Stat.ZXID).orElse(0) > 0
                && formatOf(status) > 0;
    }

    private static long formatOf(PeerStatus status) {
        return status.stats().get(Stat.FORMAT).orElse(0);
    }
}
