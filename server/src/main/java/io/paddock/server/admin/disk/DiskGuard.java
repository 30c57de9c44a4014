package io.paddock.server.admin.disk;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.StorageSettings;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.pipeline.GrowthLimit;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.session.Owner;
import io.paddock.store.StateStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the {@link GrowthLimit} from the disks of the voters, and frees space while a disk of this server is tight,
 * when the past expires, and for a purge. Each
 * of the two jobs has a thread, because a compaction must not delay a measurement.
 */
public final class DiskGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);

    private static final long RETRY_MS = 1_000;
    private static final long STOP_SECONDS = 10;

    private final StorageSettings settings;
    private final RaftNode raft;
    private final PublishedState published;
    private final BooleanSupplier isStoreCorrupt;
    private final VoterDisks voters;
    private final SpaceReclaimer reclaimer;
    private final Retention retention;
    private final Purge purge;
    private final PastKeeper past;
    private final Leadership leadership;
    private final GrowthLimit limit = new GrowthLimit();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final ExecutorService threads;

    /** Only for the measuring thread, as is the next field. */
    private long logBytes;

    private long bytesSinceSnapshot;

    /** One round of a job. Returns the pause before the next one in ms. */
    private interface Round {
        long run(DiskSpace space) throws IOException, InterruptedException;
    }

    /** Creates a guard that rejects nothing before {@link #start}. */
    public DiskGuard(
            StorageSettings settings,
            Membership membership,
            Replication replication,
            PublishedState published,
            Optional<ChangeFeed> changes,
            FatalHandler fatal)
            throws IOException {
        this.settings = settings;
        this.raft = replication.raft();
        this.published = published;
        this.isStoreCorrupt = membership.admission()::hasCorruptStore;
        this.leadership = replication.leadership();
        this.voters = new VoterDisks(
                membership.id(),
                membership.peers().statuses(),
                () -> leadership.role() != Leadership.ServingRole.ALONE);
        this.reclaimer = new SpaceReclaimer(replication, new Owner(membership.id(), 0), published);
        this.retention = new Retention(replication, membership, published);
        this.purge = new Purge(replication, membership, published, changes);
        this.past = replication.past();
        this.threads = Executors.newFixedThreadPool(2, new NamedThreads("disk-space", fatal));
    }

    /** Returns the limit that this guard sets. */
    public GrowthLimit limit() {
        return limit;
    }

    /** Returns this server's part in a purge. */
    public Purge purge() {
        return purge;
    }

    /** Deletes a past that has expired while the server was down. Call this before Raft starts. */
    public void prepare() {
        try {
            if (!isStoreCorrupt.getAsBoolean()) {
                retention.skipDowntime(measure());
            }
        } catch (IOException | RuntimeException failed) {
            LOG.warn(
                    "cannot {} disk space, and will try again: {} (if this recurs, check the disk)",
                    "free",
                    SystemErrors.explain(failed));
        }
    }

    /** Starts both jobs. Raft must have started. A corrupt store suspends the freeing: its repair may need those files. */
    public void start() {
        threads.execute(() -> repeat("measure", this::decide));
        threads.execute(() -> repeat("free", this::free));
    }

    private long free(DiskSpace space) throws IOException, InterruptedException {
        long pauseMs = space.pauseMs(Long.MAX_VALUE);
        past.expire();
        // A purge relies on this: its last step comes in a later round than any change of the store.
        Path replaced = past.files().data().replacedStore();
        if (DurableFiles.exists(replaced)) {
            DataDirectory.delete(replaced);
            // The outdated measurement could cost a part of the past.
            return 0;
        }
        if (isStoreCorrupt.getAsBoolean()) {
            return pauseMs;
        }
        long reclaimMs = reclaimer.step(space);
        if (leadership.role() != Leadership.ServingRole.ALONE) {
            if (purge.isDue()) {
                purge.step(space);
                return RETRY_MS;
            }
            retention.step(space);
        }
        return Math.max(pauseMs, reclaimMs);
    }

    private void repeat(String verb, Round round) {
        boolean hasFailed = false;
        long pauseMs = 0;
        try {
            while (!stop.await(pauseMs, TimeUnit.MILLISECONDS)) {
                try {
                    pauseMs = round.run(measure());
                    hasFailed = false;
                } catch (IOException | RuntimeException failed) {
                    if (!hasFailed && stop.getCount() > 0) {
                        LOG.warn(
                                "cannot {} disk space, and will try again: {} (if this recurs, check the disk)",
                                verb,
                                SystemErrors.explain(failed));
                    }
                    hasFailed = true;
                    pauseMs = RETRY_MS;
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private DiskSpace measure() throws IOException {
        return new DiskSpace(
                volume(settings.dataDir()), volume(settings.dataLogDir()), published.read(StateStore::footprint));
    }

    /** A {@link java.nio.file.FileStore} would need the mount table, which a chroot may lack. */
    private DiskSpace.Volume volume(Path directory) throws IOException {
        long freeBytes = directory.toFile().getUsableSpace();
        long totalBytes = directory.toFile().getTotalSpace();
        if (totalBytes == 0 && settings.diskReserveBytes() != 0) {
            throw new IOException("the file system of " + directory + " does not report its size");
        }
        return DiskSpace.Volume.of(totalBytes, freeBytes, settings.diskReserveBytes());
    }

    private long decide(DiskSpace space) {
        long spare = space.spareBytes(limit.spareBytes());
        if (spare < 0 && limit.spareBytes() >= 0) {
            LOG.warn(
                    "a disk of this server is nearly full: it needs {} MiB more; dataDir has {} MiB free, and dataLogDir {} MiB"
                            + ". Free some space, or enlarge the disk",
                    (-space.spareBytes(spare) >> 20) + 1,
                    space.data().freeBytes() >> 20,
                    space.log().freeBytes() >> 20);
        }
        long since = raft.status().bytesSinceSnapshot();
        logBytes += since < bytesSinceSnapshot ? since : since - bytesSinceSnapshot;
        bytesSinceSnapshot = since;
        Optional<String> reason = reason(voters.blocking(Quorum.ofMembers(raft.members()), spare, logBytes));
        if (reason.isPresent() != limit.reason().isPresent()) {
            reason.ifPresentOrElse(
                    text -> LOG.warn(
                            "rejecting writes that add data, because {}. Delete znodes, free some space, or enlarge the disks",
                            text),
                    () -> LOG.info("accepting all writes again, because a quorum has disk space"));
        }
        limit.update(reason, spare);
        return space.pauseMs(voters.leastSpareBytes());
    }

    private static Optional<String> reason(List<Integer> full) {
        if (full.isEmpty()) {
            return Optional.empty();
        }
        String ids = full.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return Optional.of(
                full.size() == 1
                        ? "the disk of server " + ids + " is nearly full"
                        : "the disks of servers " + ids + " are nearly full");
    }

    /** Waits for a snapshot or a compaction in progress, for some seconds at most. */
    @Override
    public void close() {
        stop.countDown();
        threads.shutdown();
        try {
            var _ = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
