package io.paddock.server.storage.past;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.past.Moment;
import io.paddock.raft.DurableFiles;
import io.paddock.server.config.PastSettings;
import io.paddock.server.process.SystemErrors;
import io.paddock.store.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the past at each snapshot, and shortens it to its limits. No failure here stops the server.
 *
 * <p>Thread-safe. Its lock is held while files are linked and deleted; no write and no ordinary read waits for it.
 */
public final class PastKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PastKeeper.class);

    private static final String GAP = "its log does not continue the earlier part";
    private static final String OVERDUE =
            "the rest is older than paddock.pastHours: the server was down, or its clock has jumped ahead";

    private final PastFiles files;
    private final PastSettings settings;
    private final LongSupplier nowMs;
    private final Executor thread;
    private volatile Optional<Base> oldest = Optional.empty();
    private volatile long bytes;

    /** The time of the first transaction that this start has noticed. */
    private volatile long firstWriteMs = Long.MAX_VALUE;

    /** The time before which the past was given up early, or 0. */
    private volatile long cutMs;

    @GuardedBy("this")
    private final Map<String, Long> warnedMsByReason = new HashMap<>();

    /** The time from which the oldest base is not needed. */
    private volatile long expiryMs = Long.MAX_VALUE;

    @GuardedBy("this")
    private boolean isClosed;

    private interface Update {
        void run() throws IOException;
    }

    /**
     * Deletes a past that may belong to other data, or lacks its log. Call this before Raft starts.
     *
     * @param applied the last entry in the store
     */
    public PastKeeper(PastFiles files, PastSettings settings, long applied, LongSupplier nowMs, Executor thread)
            throws IOException {
        this.files = files;
        this.settings = settings;
        this.nowMs = nowMs;
        this.thread = thread;
        List<Base> kept = PastFiles.kept(files.data());
        boolean isAhead = kept.stream().anyMatch(base -> base.index() > applied);
        // An operator has moved the log to another dataLogDir, or deleted only the past there.
        // A single base needs no segment, and has none if it is a snapshot from another server.
        boolean lacksLog = kept.size() > 1 && files.log().keptSegments().isEmpty();
        if (!settings.isOn() || isAhead || lacksLog || files.log().firstLive().isEmpty()) {
            PastFiles.delete(files.data());
            if (settings.isOn() && kept.stream().anyMatch(base -> !base.isEmpty())) {
                warnOfCut(nowMs.getAsLong(), GAP);
            }
        }
    }

    /** Returns the files. */
    public PastFiles files() {
        return files;
    }

    /** Returns the state at which the past begins, if it is known. Does not wait. */
    public Optional<Base> oldest() {
        return oldest;
    }

    /** Returns the settings. */
    public PastSettings settings() {
        return settings;
    }

    /** Returns the earliest time for which the past answers, or 0 if it has all transactions. Does not wait. */
    public Optional<Long> sinceMs() {
        long horizonMs = horizonMs();
        return oldest.map(base -> base.isEmpty() && firstWriteMs >= horizonMs ? 0 : Math.max(base.timeMs(), horizonMs));
    }

    private long horizonMs() {
        return nowMs.getAsLong() - settings.spanMs();
    }

    /** Records the time of a transaction. */
    public synchronized void noteWrite(long timeMs) {
        firstWriteMs = Math.min(firstWriteMs, timeMs);
    }

    /** Returns whether the past is shorter than configured, other than by a purge. Does not wait. */
    public boolean isCut() {
        return cutMs != 0 && cutMs > horizonMs();
    }

    /** Returns the disk space of the past before the newest checkpoint. Does not wait. */
    public long bytes() {
        return bytes;
    }

    /** Looks at the files soon, because Raft has started or has replaced its log. */
    public void logChanged() {
        thread.execute(() -> update(this::closeGap));
    }

    /** Keeps a new checkpoint. Call this before Raft purges the log for it. */
    public void keep(Path checkpoint, Position position) {
        update(() -> {
            if (files.log().firstLive().orElse(Long.MAX_VALUE) - 1 > position.index()) {
                PastFiles.delete(files.data());
            } else {
                closeGap();
            }
            files.add(Base.of(checkpoint, position));
        });
    }

    /** Gives up the oldest part for a disk that is filling. Returns false if nothing is left to free. */
    public synchronized boolean shrink() throws IOException {
        List<Base> kept = PastFiles.kept(files.data());
        if (kept.size() < 2) {
            return false;
        }
        update(() -> {
            files.deleteBefore(kept.get(1));
            beginAt(kept.get(1), "a disk is running out of space");
        });
        return PastFiles.kept(files.data()).size() < kept.size();
    }

    /** Deletes the base before the newest one if its neighbours are close. The past stays as long as it is. */
    public void thin() {
        update(() -> {
            List<Base> kept = PastFiles.kept(files.data());
            int last = kept.size() - 1;
            if (last >= 2 && kept.get(last).timeMs() - kept.get(last - 2).timeMs() < settings.stepMs()) {
                files.deleteBase(kept.get(last - 1));
            }
        });
    }

    /**
     * Deletes everything that Raft does not keep, for a purge.
     *
     * @param isRepeated whether this server had completed that purge, so that it does not explain a short past
     */
    public synchronized void forget(boolean isRepeated) throws IOException {
        if (isClosed) {
            throw new IOException("the server is stopping");
        }
        PastFiles.delete(files.data());
        DurableFiles.forceDirectory(files.data().logRoot());
        oldest = Optional.empty();
        cutMs = isRepeated ? nowMs.getAsLong() : 0;
        update(this::closeGap);
    }

    private synchronized void beginAt(Base base, String reason) {
        if (oldest.filter(before -> before.index() < base.index()).isPresent() && base.timeMs() > horizonMs()) {
            warnOfCut(base.timeMs(), reason);
        }
        oldest = Optional.of(base);
    }

    /** A busy server is at its limit all the time, so this logs each reason once an hour. */
    private synchronized void warnOfCut(long timeMs, String reason) {
        cutMs = timeMs;
        warnedMsByReason.values().removeIf(warnedMs -> Math.abs(nowMs.getAsLong() - warnedMs) >= settings.hourMs());
        if (warnedMsByReason.putIfAbsent(reason, nowMs.getAsLong()) == null) {
            LOG.warn(
                    "the past of this server now reaches back only to {}, because {}"
                            + ". Free disk space, raise paddock.pastBytesMax, or correct the clock; other servers may"
                            + " have more",
                    Moment.ofTime(timeMs),
                    reason);
        }
    }

    /** See {@link PastFiles#linkBase}. */
    public synchronized Base linkBase(Moment moment, Path target) throws IOException {
        return files.linkBase(moment, target);
    }

    private void closeGap() throws IOException {
        List<Base> usable = files.bases();
        if (!usable.equals(PastFiles.kept(files.data()))) {
            PastFiles.delete(files.data());
            for (Base base : usable) {
                files.add(base);
            }
        }
    }

    private synchronized void update(Update update) {
        if (isClosed || !settings.isOn()) {
            return;
        }
        try {
            update.run();
            trim();
        } catch (IOException | RuntimeException failed) {
            oldest = Optional.empty();
            bytes = 0;
            cutMs = nowMs.getAsLong();
            try {
                PastFiles.delete(files.data());
            } catch (IOException alsoFailed) {
                failed.addSuppressed(alsoFailed);
            }
            LOG.warn(
                    "cannot keep the past, so it begins anew at the next snapshot: {}"
                            + " (check the disk; on a file system without hard links, set paddock.pastHours=0)",
                    SystemErrors.explain(failed));
        }
    }

    /** Goes back from the newest base until one is old enough, or the next one does not fit. */
    @GuardedBy("this")
    private void trim() throws IOException {
        List<Base> kept = PastFiles.kept(files.data());
        if (kept.isEmpty()) {
            oldest = Optional.empty();
            return;
        }
        long horizonMs = horizonMs();
        NavigableMap<Long, Path> segments = files.log().keptSegments();
        Set<Object> counted = new HashSet<>();
        int first = kept.size() - 1;
        // Raft keeps these tables anyway.
        count(PastFiles.list(kept.get(first).directory()), counted);
        long total = 0;
        long[] timesMs = timesOf(kept);
        for (; first > 0 && timesMs[first] > horizonMs; first--) {
            Base older = kept.get(first - 1);
            long from = Objects.requireNonNullElse(segments.floorKey(older.index() + 1), 0L);
            long more = count(PastFiles.list(older.directory()), counted)
                    + count(segments.subMap(from, kept.get(first).index() + 1).values(), counted);
            if (total + more > settings.bytesMax()) {
                break;
            }
            total += more;
        }
        beginAt(kept.get(0), GAP);
        beginAt(kept.get(first), "it exceeds paddock.pastBytesMax");
        if (kept.get(first).zxid() > kept.get(0).zxid() && timesMs[first] < horizonMs - settings.stepMs()) {
            warnOfCut(kept.get(first).timeMs(), OVERDUE);
        }
        bytes = total;
        files.deleteBefore(kept.get(first));
        // After a wrong clock, a later base can have an earlier time.
        expiryMs = Arrays.stream(timesMs, first + 1, kept.size())
                .map(timeMs -> timeMs + settings.spanMs())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the times from which the bases age. One from a clock that was behind by more than the whole span would expire at
     * the correction, with all earlier ones. It takes the time of its predecessors, unless that is still in the future.
     */
    private long[] timesOf(List<Base> bases) {
        long[] timesMs = new long[bases.size()];
        long latestMs = 0;
        for (int i = 0; i < timesMs.length; i++) {
            long ownMs = bases.get(i).timeMs();
            timesMs[i] = ownMs + settings.spanMs() < latestMs ? latestMs : ownMs;
            if (ownMs <= nowMs.getAsLong()) {
                latestMs = Math.max(latestMs, ownMs);
            }
        }
        return timesMs;
    }

    /** Returns the size of the files that were not counted under another name. */
    private static long count(Collection<Path> names, Set<Object> counted) throws IOException {
        long sum = 0;
        for (Path name : names) {
            BasicFileAttributes file = Files.readAttributes(name, BasicFileAttributes.class);
            sum += counted.add(Objects.requireNonNullElse(file.fileKey(), name)) ? file.size() : 0;
        }
        return sum;
    }

    /** Deletes the part that has become too old, if any. Call this periodically: a timer would miss a change of the clock. */
    public void expire() {
        if (nowMs.getAsLong() >= expiryMs) {
            expiryMs = Long.MAX_VALUE;
            update(() -> {});
        }
    }

    /** Waits for a change of the files that is in progress, and makes no further one. */
    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
