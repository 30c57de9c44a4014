package io.paddock.server.ensemble;

import io.paddock.command.Batch;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.EntryCodec;
import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.ratis.KeptLog;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.peer.PeerSettings;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.peer.StatusClient;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.process.EventLoops;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.store.StoreException;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this server out of a running ensemble that writes a format below {@link EnsembleFormat#OLDEST_WRITTEN}. It cannot
 * follow in such a format. As the leader, it would raise the format, which stops the servers that do not support it and
 * ends the way back to their release.
 *
 * <p>Release 0.7.0 does not report the format that it writes, so the data of this server stands for it: a finalization
 * waits for all members. If this server has no data, it finds out when it has caught up with its leader.
 *
 * <p>The check never stops a server whose data is raised, or that finds a leader of this release. An old server that
 * returns then is the one that has to go. Servers that are down do not count, because stopping all of them is the remedy.
 */
public final class OlderEnsembleCheck {
    private static final Logger LOG = LoggerFactory.getLogger(OlderEnsembleCheck.class);

    /** Only this release both supports the oldest written format, and leads without raising an ensemble to it. */
    private static final String PREVIOUS_RELEASE = "0.7.";

    /** A peer that takes longer counts as down. */
    private static final long ANSWER_MS = 3_000;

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
        RaftSettings raft = MembershipFactory.raft(config, OptionalInt.empty(), data.log(), new KeyFiles());
        Map<Integer, PeerStatus> answers = ask(MembershipFactory.peers(config, raft));
        Optional<String> obstacle = obstacle(stored, answers);
        if (obstacle.isPresent() && !logHasRaise(data, raft)) {
            throw new IOException(obstacle.get());
        }
    }

    /** Returns nothing for a store without a transaction, which shows nothing about the ensemble. */
    private static Optional<ClusterMetadata> storedMetadata(DataDirectory data) {
        try {
            if (!DurableFiles.exists(data.root())) {
                return Optional.empty();
            }
            Path store = data.store(data.newestStore());
            if (!DurableFiles.exists(store.resolve("CURRENT"))) {
                return Optional.empty();
            }
            ClusterMetadata own = CoordinationMachine.metadataOf(taker -> WriteBehindStore.readOrigins(store, taker));
            boolean isKnown = own.format() >= EnsembleFormat.OLDEST_WRITTEN
                    || WriteBehindStore.readPosition(store).zxid() > 0;
            return isKnown ? Optional.of(own) : Optional.empty();
        } catch (IOException | StoreException unreadable) {
            // The start reports that, or repairs the store.
            LOG.debug("cannot read the format of the store", unreadable);
            return Optional.empty();
        }
    }

    private static Map<Integer, PeerStatus> ask(PeerSettings peers) {
        try (EventLoops loops = EventLoops.start(1);
                StatusClient client = new StatusClient(peers, loops)) {
            return PeerStatuses.of(
                            peers.others().keySet(),
                            id -> client.status(id, peers.others().get(id)).orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS))
                    .join();
        }
    }

    /** After a crash, the store can lack a finalization that the log has. */
    private static boolean logHasRaise(DataDirectory data, RaftSettings raft) throws IOException {
        if (!DurableFiles.exists(raft.logDirectory())) {
            return false;
        }
        Batch raise = ControlCodec.toBatch(new ControlRecord.SetFormat(EnsembleFormat.OLDEST_WRITTEN));
        KeptLog log = PastFiles.in(data, raft.logDirectory()).log();
        AtomicBoolean isFound = new AtomicBoolean();
        long last = log.firstLive().orElse(0) - 1;
        long before;
        do {
            before = last;
            last = log.read(before, Long.MAX_VALUE, (entry, term, index) -> {
                isFound.set(
                        EntryCodec.decodeEntry(ByteBuffer.wrap(entry)).batches().contains(raise));
                return !isFound.get();
            });
        } while (!isFound.get() && last > before);
        return isFound.get();
    }

    /**
     * Returns why a server whose data is not raised must not start, with the remedy.
     *
     * @param stored the metadata in its store, if that has a transaction
     */
    static Optional<String> obstacle(Optional<ClusterMetadata> stored, Map<Integer, PeerStatus> answers) {
        long clusterId = stored.map(ClusterMetadata::clusterId).orElse(ClusterId.NONE);
        Map<Integer, PeerStatus> members = new TreeMap<>(answers);
        members.values().removeIf(status -> ClusterId.differ(clusterId, status.clusterId()));
        if (members.values().stream()
                .anyMatch(status -> status.leads() && !status.isOutdated() && !isPrevious(status))) {
            return Optional.empty();
        }
        return firstOf(members, PeerStatus::isOutdated)
                .map(peer -> "server " + peer + " runs a release before 0.7.0, and this release cannot run next to it."
                        + " Stop all servers of that release, and then start them with this one. To avoid a stop of the"
                        + " service, start this server with that release again, and first upgrade the ensemble to 0.7.0"
                        + " (docs/change/upgrade.md)")
                .or(() -> stored.flatMap(own -> firstOf(members, OlderEnsembleCheck::isPrevious)
                        .map(peer -> notFinalized(peer, own.format()))));
    }

    /** Returns why a server must exit that has caught up with this leader, and still has this older format. */
    static Optional<String> obstacleAsFollower(int leader, PeerStatus status, int format) {
        return isPrevious(status) ? Optional.of(notFinalized(leader, format)) : Optional.empty();
    }

    private static Optional<Integer> firstOf(Map<Integer, PeerStatus> members, Predicate<PeerStatus> condition) {
        return members.keySet().stream()
                .filter(id -> condition.test(members.get(id)))
                .findFirst();
    }

    private static boolean isPrevious(PeerStatus status) {
        return status.release().map(Release::version).orElse("").startsWith(PREVIOUS_RELEASE);
    }

    private static String notFinalized(int peer, int format) {
        return "server " + peer + " runs 0.7.0, and the ensemble still writes format " + format
                + ", but this release needs format " + EnsembleFormat.OLDEST_WRITTEN
                + ". Start this server with 0.7.0, and run the shell's 'upgrade finalize' first. Or stop all servers,"
                + " and then start them with this release (docs/change/upgrade.md)";
    }
}
