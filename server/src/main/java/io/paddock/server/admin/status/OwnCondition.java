package io.paddock.server.admin.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.client.Refusal;
import io.paddock.server.client.RefusedClients;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Summary;
import io.paddock.server.metrics.Timing;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.backup.Backups;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Measures the {@link Condition} of this server. Thread-safe; may wait for the disk. */
public final class OwnCondition {
    private static final Duration REFUSALS_WITHIN = Duration.ofMinutes(5);
    private static final long FSYNC_STEP_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A few slow flushes on an idle server prove nothing. */
    private static final int FSYNCS_MIN = 10;

    private final List<Path> folders;
    private final Summary fsyncs;
    private final Backups backups;
    private final KeyFiles keys;
    private final RefusedClients refusals;

    /** Two earlier readings of the flushes, half a minute apart. */
    @GuardedBy("this")
    private Flushes older = new Flushes(System.nanoTime(), 0, 0);

    @GuardedBy("this")
    private Flushes newer = older;

    private record Flushes(long nanos, long count, long sumMs) {}

    /** @param folders those of the store and the log */
    public OwnCondition(
            List<Path> folders, ServerStatistics statistics, Backups backups, KeyFiles keys, RefusedClients refusals) {
        this.folders = List.copyOf(folders);
        this.fsyncs = statistics.summary(Timing.FSYNC_TIME);
        this.backups = backups;
        this.keys = keys;
        this.refusals = refusals;
    }

    /** @param metrics see {@link io.paddock.server.admin.monitor.ServerStatus#paddockMetrics} */
    Map<Condition, Object> measure(Map<String, Number> metrics) {
        Map<Condition, Object> found = new EnumMap<>(Condition.class);
        folders.stream()
                .map(Path::toFile)
                .min(Comparator.comparingLong(File::getUsableSpace))
                .ifPresent(disk -> {
                    found.put(Condition.DISK_FREE_BYTES, disk.getUsableSpace());
                    found.put(Condition.DISK_BYTES, disk.getTotalSpace());
                });
        recentFsyncMs().ifPresent(ms -> found.put(Condition.FSYNC_MS, ms));
        // A very slow disk completes too few fsyncs for an average, and earlier quick ones outnumber them.
        long slowMs = metrics.get("slow_fsync_ms").longValue();
        if (slowMs > 0) {
            found.put(Condition.FSYNC_MS, slowMs);
        }
        measureBackups(found);
        keys.firstToExpire().ifPresent(certificate -> {
            found.put(
                    Condition.CERTIFICATE_BEGIN_MS,
                    certificate.getNotBefore().toInstant().toEpochMilli());
            found.put(
                    Condition.CERTIFICATE_END_MS,
                    certificate.getNotAfter().toInstant().toEpochMilli());
        });
        double used = metrics.get("client_memory_bytes").doubleValue()
                / metrics.get("client_memory_bytes_max").doubleValue();
        found.put(Condition.CLIENT_MEMORY_PERCENT, Math.round(100 * used));
        found.put(Condition.CLOCK_AHEAD_MS, metrics.get("clock_ahead_ms").longValue());
        found.put(
                Condition.REFUSALS,
                refusals.within(REFUSALS_WITHIN).stream().map(Refusal::name).collect(Collectors.joining(",")));
        return found;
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

    private void measureBackups(Map<Condition, Object> found) {
        boolean hasFailed = !backups.lastFailure().isEmpty();
        try {
            backups.saved().stream()
                    .findFirst()
                    .ifPresent(newest -> found.put(
                            Condition.BACKUP_AGE_SECONDS,
                            Duration.between(newest.time(), Instant.now()).toSeconds()));
        } catch (NoSuchFileException replaced) {
            // A new backup has just replaced this one.
            found.put(Condition.BACKUP_AGE_SECONDS, 0L);
        } catch (IOException | UncheckedIOException unreadable) {
            hasFailed = true;
        }
        found.put(Condition.BACKUP_FAILED, hasFailed ? 1L : 0L);
        found.put(Condition.BACKUP_INTERVAL_SECONDS, backups.intervalSeconds());
        found.put(Condition.BACKUP_OVERDUE_SECONDS, Math.max(0, backups.ageSeconds() - backups.intervalSeconds()));
    }
}
