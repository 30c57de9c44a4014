package io.paddock.server.admin.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.client.Refusal;
import io.paddock.server.client.RefusedClients;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Summary;
import io.paddock.server.metrics.Timing;
import io.paddock.server.process.Inodes;
import io.paddock.server.storage.backup.Backups;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Measures the statistics of this server that only the health check needs. Thread-safe; may wait for the disk. */
public final class OwnCondition {
    private static final Duration REFUSALS_WITHIN = Duration.ofMinutes(5);
    private static final long FSYNC_STEP_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Each count starts a process. */
    private static final long INODES_STEP_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** A few slow flushes on an idle server prove nothing. */
    private static final int FSYNCS_MIN = 10;

    private final List<Path> folders;
    private final Summary fsyncs;
    private final Backups backups;
    private final RefusedClients refusals;
    private final BooleanSupplier isUnchecked;
    private final RecentCount quotaRejections;

    /** Two earlier readings of the flushes, half a minute apart. */
    @GuardedBy("this")
    private Flushes older = new Flushes(System.nanoTime(), 0, 0);

    @GuardedBy("this")
    private Flushes newer = older;

    private volatile Optional<Inodes> inodes = Optional.empty();
    private volatile long inodesNanos = System.nanoTime();

    private record Flushes(long nanos, long count, long sumMs) {}

    /** @param folders those of the store and the log */
    public OwnCondition(
            List<Path> folders,
            ServerStatistics statistics,
            Backups backups,
            RefusedClients refusals,
            BooleanSupplier isUnchecked) {
        this.isUnchecked = isUnchecked;
        this.folders = List.copyOf(folders);
        this.fsyncs = statistics.summary(Timing.FSYNC_TIME);
        this.backups = backups;
        this.refusals = refusals;
        this.quotaRejections = new RecentCount(statistics.namespaces()::quotaErrors, REFUSALS_WITHIN);
    }

    /** @param gauges see {@link LiveStatus#gauges} */
    Map<Stat, Long> measure(ServerStats gauges) {
        Map<Stat, Long> found = new EnumMap<>(Stat.class);
        folders.stream()
                .map(Path::toFile)
                .min(Comparator.comparingLong(File::getUsableSpace))
                .ifPresent(disk -> {
                    found.put(Stat.DISK_FREE_BYTES, disk.getUsableSpace());
                    found.put(Stat.DISK_BYTES, disk.getTotalSpace());
                });
        recentInodes().ifPresent(disk -> {
            found.put(Stat.DISK_FREE_INODES, disk.free());
            found.put(Stat.DISK_INODES, disk.total());
        });
        recentFsyncMs().ifPresent(ms -> found.put(Stat.FSYNC_MS, ms));
        // A very slow disk completes too few fsyncs for an average, and earlier quick ones outnumber them.
        long slowMs = gauges.get(Stat.SLOW_FSYNC_MS).orElseThrow();
        if (slowMs > 0) {
            found.put(Stat.FSYNC_MS, slowMs);
        }
        measureBackups(found);
        found.put(Stat.QUOTA_REACHED, quotaRejections.hasRisen(System.nanoTime()) ? 1L : 0L);
        found.put(Stat.CHECK_FAILED, isUnchecked.getAsBoolean() ? 1L : 0L);
        double used = (double) gauges.get(Stat.CLIENT_MEMORY_BYTES).orElseThrow()
                / gauges.get(Stat.CLIENT_MEMORY_BYTES_MAX).orElseThrow();
        found.put(Stat.CLIENT_MEMORY_PERCENT, Math.round(100 * used));
        return found;
    }

    List<String> recentRefusals() {
        return refusals.within(REFUSALS_WITHIN).stream().map(Refusal::name).toList();
    }

    private Optional<Inodes> recentInodes() {
        if (System.nanoTime() - inodesNanos >= INODES_STEP_NANOS) {
            inodesNanos = System.nanoTime();
            inodes = folders.stream()
                    .distinct()
                    .flatMap(directory -> Inodes.of(directory).stream())
                    .min(Comparator.comparingLong(Inodes::free));
        }
        return inodes;
    }

    private synchronized OptionalLong recentFsyncMs() {
        Flushes now = new Flushes(System.nanoTime(), fsyncs.count(), fsyncs.sum());
        if (now.nanos() - newer.nanos() >= FSYNC_STEP_NANOS) {
            older = newer;
            newer = now;
        }
        long count = now.count() - older.count();
        return count < FSYNCS_MIN ? OptionalLong.empty() : OptionalLong.of((now.sumMs() - older.sumMs()) / count);
    }

    private void measureBackups(Map<Stat, Long> found) {
        Backups.Directory directory = backups.directory();
        directory.saved().stream()
                .findFirst()
                .ifPresent(newest -> found.put(
                        Stat.BACKUP_AGE_SECONDS,
                        Duration.between(newest.time(), Instant.now()).toSeconds()));
        found.put(
                Stat.BACKUP_FAILED,
                directory.isUnreadable() || !backups.lastFailure().isEmpty() ? 1L : 0L);
        found.put(Stat.BACKUP_HANGS, directory.hangs() ? 1L : 0L);
        found.put(Stat.BACKUP_OVERDUE_SECONDS, Math.max(0, backups.ageSeconds() - backups.intervalSeconds()));
    }
}
