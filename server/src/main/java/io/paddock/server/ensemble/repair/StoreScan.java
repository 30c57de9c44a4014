package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.server.config.Periods;
import io.paddock.server.ensemble.replica.VerifiedSnapshots;
import io.paddock.server.process.Progress;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the store and the log again and again, slowly, so that damage is found before somebody needs the record. For one thread. */
final class StoreScan {

    private static final Logger LOG = LoggerFactory.getLogger(StoreScan.class);

    /** A pass rests this many times as long as it works. */
    private static final int REST_IN_A_PASS = 9;

    /** The log is largest when the server is busiest, and its reads delay the fsyncs. */
    private static final int REST_IN_THE_LOG = 49;

    /** The next pass begins after this many times the work of the last, within the limits of {@link Periods}. */
    private static final int REST_AFTER_A_PASS = 500;

    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final PublishedState published;
    private final SnapshotFiles snapshots;
    private final StoredLog log;
    private final LogRepair logRepair;
    private final Runnable whileIdle;
    private final CountDownLatch stop;
    private final StoreCondition condition;
    private final DeviceReader device = new DeviceReader();
    private boolean hasFailed;
    private long transfersSeen;
    private long restedNanos = System.nanoTime();
    private long workNanos;

    /**
     * @param whileIdle runs once a second between the passes
     * @param stop ends the scan
     */
    StoreScan(
            PublishedState published,
            SnapshotFiles snapshots,
            StoredLog log,
            LogRepair logRepair,
            Runnable whileIdle,
            CountDownLatch stop,
            StoreCondition condition) {
        this.condition = condition;
        this.published = published;
        this.snapshots = snapshots;
        this.log = log;
        this.logRepair = logRepair;
        this.whileIdle = whileIdle;
        this.stop = stop;
    }

    /** Returns the first damage of the store, or nothing when the scan is stopped. */
    Optional<String> awaitDamage() throws IOException {
        device.probe(condition.directory());
        long pauseNanos = FIRST_PAUSE_NANOS;
        while (pause(pauseNanos)) {
            workNanos = 0;
            restedNanos = System.nanoTime();
            boolean hadFailed = hasFailed;
            hasFailed = false;
            Optional<String> damage = pass();
            if (damage.isPresent()) {
                condition.setUnchecked(false);
                return damage;
            }
            boolean hasCheckedLog = logRepair.check(this::logStepDone);
            hasFailed |= !hasCheckedLog;
            // One failure is usual, for example while a snapshot replaces the store.
            condition.setUnchecked(hasFailed && hadFailed);
            pauseNanos = hasFailed && !hadFailed ? FIRST_PAUSE_NANOS : pauseAfterPass();
        }
        return Optional.empty();
    }

    private long pauseAfterPass() {
        Periods periods = condition.periods();
        long wanted = hasFailed ? workNanos : workNanos * REST_AFTER_A_PASS;
        return Math.min(
                periods.scanPauseMax().toNanos(),
                Math.max(periods.scanPauseMin().toNanos(), wanted));
    }

    /** A transfer ends the pause: if the receiver refuses the snapshot, only a pass here gets it a sound one. */
    private boolean pause(long nanos) throws IOException {
        long begin = System.nanoTime();
        while (rest(LOOK_NANOS)) {
            whileIdle.run();
            if (logRepair.isUrgent()) {
                restedNanos = System.nanoTime();
                logRepair.check(this::stepDone);
            }
            logRepair.proceed();
            if (System.nanoTime() - begin >= nanos || snapshots.transfers() != transfersSeen) {
                transfersSeen = snapshots.transfers();
                return true;
            }
        }
        return false;
    }

    private Optional<String> pass() {
        Optional<Checkpoint> corrupt = attempt(this::corruptCheckpoint);
        return attempt(() -> {
            Progress progress = new Progress("checking the store in the background", "znodes");
            StoreCheck check = new StoreCheck(
                    StoreCheck.Depth.RECORDS, this::stepDone, znodes -> progress.reach(znodes, 0), device::damageIn);
            Optional<String> damage = published.read(store -> store.check(check));
            // Without entries, only the name of the checkpoint shows that the log is complete.
            if (corrupt.isPresent() && damage.isEmpty() && stop.getCount() > 0 && log.hasSegments()) {
                LOG.warn(
                        "the checkpoint {} is corrupt: creating a new one from the store; check the disk",
                        corrupt.get().directory());
                snapshots.drop(corrupt.get());
                snapshots.requestNewer();
            }
            return damage;
        });
    }

    private <T> Optional<T> attempt(Step<T> step) {
        try {
            return step.run();
        } catch (IOException | StoreException failed) {
            if (stop.getCount() > 0) {
                LOG.warn("could not check the store for damage: {}; correct that cause", failed.getMessage());
            }
            hasFailed = true;
            return Optional.empty();
        }
    }

    /** Checks the newest one, which may have tables that the store has replaced since. */
    private Optional<Checkpoint> corruptCheckpoint() {
        Optional<SnapshotFiles.Pin> newest = snapshots.pinNewest();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (SnapshotFiles.Pin pin = newest.get()) {
            return VerifiedSnapshots.damageIn(
                            pin.checkpoint(), new StoreCheck(StoreCheck.Depth.TABLES, this::stepDone), device)
                    .map(damage -> pin.checkpoint());
        }
    }

    private boolean logStepDone() {
        boolean isAwaited = logRepair.isUrgent() || snapshots.transfers() != transfersSeen;
        return restAfterStep(isAwaited ? REST_IN_A_PASS : REST_IN_THE_LOG);
    }

    private boolean stepDone() {
        return restAfterStep(REST_IN_A_PASS);
    }

    private boolean restAfterStep(int times) {
        long stepNanos = System.nanoTime() - restedNanos;
        workNanos += stepNanos;
        // A step also takes long if the whole process was paused.
        boolean goesOn = rest(Math.min(stepNanos * times, LOOK_NANOS * REST_IN_A_PASS));
        restedNanos = System.nanoTime();
        return goesOn;
    }

    /** Returns false if the scan must end. */
    private boolean rest(long nanos) {
        try {
            return !stop.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private interface Step<T> {
        Optional<T> run() throws IOException;
    }
}
