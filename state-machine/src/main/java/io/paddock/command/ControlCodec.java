package io.paddock.command;

import io.paddock.command.ClusterMetadata.RestoreOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes {@link ControlRecord}s, and is the only class that knows the reserved origins.
 *
 * <p>A record is an empty {@link Batch} from an origin that no server has, with its value as the incarnation or the
 * sequence number. Every release applies such a batch like any other, and keeps the last one of each origin in its store,
 * snapshots and digest. So a record needs no format of its own.
 */
public final class ControlCodec {

    private static final int FORMAT = Integer.MAX_VALUE;
    private static final int REQUESTED_FORMAT = Integer.MAX_VALUE - 1;
    private static final int RESTORE = Integer.MAX_VALUE - 2;
    private static final int VERIFIED_RESTORE = Integer.MAX_VALUE - 8;
    private static final int RESTORE_OUTCOME = Integer.MAX_VALUE - 9;
    // The origin Integer.MAX_VALUE - 10 stays reserved. Stored logs and digests have a record from it, without an
    // effect.
    private static final int PURGE = Integer.MAX_VALUE - 11;
    private static final int SETBACK = Integer.MAX_VALUE - 12;
    private static final int SETBACK_RETURN = Integer.MAX_VALUE - 13;
    private static final int CLOCK_DOUBT = Integer.MAX_VALUE - 14;
    private static final int SUSPENSION = Integer.MAX_VALUE - 15;
    private static final int CLUSTER_ID = Integer.MAX_VALUE - 16;
    /** The first of the descending origins under which the state keeps the {@link ClockHistory}. */
    private static final int CLOCK_HISTORY = Integer.MAX_VALUE - 1000;

    private static final int PROGRESS = 1 << 30;

    private static final long FORMAT_INCARNATION = 1;

    /** The sequence number in a restored state. It exceeds that of the record, which thus becomes a duplicate. */
    private static final long RESTORED = 2;

    private ControlCodec() {}

    /** The last applied batch of each origin. */
    public interface Origins {
        /** Returns the last incarnation, or -1. */
        long incarnationOf(int origin);

        /** Returns the last sequence number of this incarnation, or 0. */
        long lastOf(int origin, long incarnation);
    }

    /** Returns the record as a part of a log entry. */
    public static byte[] encode(ControlRecord record) {
        return CommandCodec.encodeBatch(toBatch(record));
    }

    /** Returns the batch that stands for the record. */
    public static Batch toBatch(ControlRecord record) {
        return switch (record) {
            case ControlRecord.RequestFormat request -> formatBatch(REQUESTED_FORMAT, request.format());
            case ControlRecord.SetFormat set -> formatBatch(FORMAT, set.format());
            case ControlRecord.SetClusterId cluster -> batch(CLUSTER_ID, cluster.id(), 1);
            case ControlRecord.Purge purge -> batch(PURGE, purge.number(), 1);
            case ControlRecord.ClockDoubt doubt -> batch(CLOCK_DOUBT, doubt.untilMs(), 1);
            case ControlRecord.Suspension suspension -> batch(SUSPENSION, suspension.ms(), 1);
            case ControlRecord.RestoreUpload restore -> batch(RESTORE, restore.upload(), 1);
            case ControlRecord.RestoreVerified restore -> batch(VERIFIED_RESTORE, restore.version(), 1);
            case ControlRecord.RejectUpload rejected -> batch(RESTORE_OUTCOME, rejected.upload(), 1);
        };
    }

    private static Batch formatBatch(int origin, int format) {
        return batch(origin, FORMAT_INCARNATION, format - EnsembleFormat.FIRST);
    }

    private static Batch batch(int origin, long incarnation, long sequence) {
        return new Batch(origin, incarnation, sequence, false, List.of());
    }

    /** Returns whether the batch stands for a record. */
    public static boolean isControl(Batch batch) {
        return batch.server() >= CLUSTER_ID;
    }

    /** Returns the restore that the batch stands for, if any. */
    public static Optional<ControlRecord.Restore> restoreIn(Batch batch) {
        return switch (batch.server()) {
            case RESTORE -> Optional.of(new ControlRecord.RestoreUpload(batch.incarnation()));
            case VERIFIED_RESTORE -> Optional.of(new ControlRecord.RestoreVerified(batch.incarnation()));
            default -> Optional.empty();
        };
    }

    /** Returns whether an entry asks for a restore. */
    static boolean hasRestore(Entry entry) {
        return has(entry, VERIFIED_RESTORE);
    }

    /** Returns whether an entry has a {@link ControlRecord.ClockDoubt}. */
    public static boolean hasClockDoubt(Entry entry) {
        return has(entry, CLOCK_DOUBT);
    }

    /** Returns the highest time in an entry's {@link ControlRecord.ClockDoubt}s, or 0. */
    public static long doubtfulUntilMs(Entry entry) {
        return highestValue(entry, CLOCK_DOUBT);
    }

    /** Returns the length of an entry's {@link ControlRecord.Suspension}, or 0. */
    public static long suspendedMs(Entry entry) {
        return highestValue(entry, SUSPENSION);
    }

    private static long highestValue(Entry entry, int origin) {
        long highest = 0;
        for (Batch batch : entry.batches()) {
            if (batch.server() == origin) {
                highest = Math.max(highest, batch.incarnation());
            }
        }
        return highest;
    }

    private static boolean has(Entry entry, int origin) {
        for (Batch batch : entry.batches()) {
            if (batch.server() == origin) {
                return true;
            }
        }
        return false;
    }

    /** Returns the batches that a restored state must contain, in place of earlier ones of their origins. */
    public static List<Batch> afterRestore(ControlRecord.Restore restore, long upload) {
        Batch restored = batch(RESTORE, upload, RESTORED);
        return restore instanceof ControlRecord.RestoreVerified
                ? List.of(restored, batch(RESTORE_OUTCOME, upload, RESTORED), toBatch(restore))
                : List.of(restored);
    }

    /** Returns the origin under which the state keeps the progress of a server's postponed batch. */
    public static int progressOrigin(int server) {
        return PROGRESS + server;
    }

    /** Reads the effect of the applied records. */
    public static ClusterMetadata metadata(Origins origins) {
        RestoreOutcome verified = outcome(origins, RESTORE_OUTCOME);
        RestoreOutcome ofFormat3 = outcome(origins, RESTORE);
        // A rejection in format 3 may have any number, because earlier releases did not check it.
        boolean isFormat3Later =
                verified.upload() < 0 || (ofFormat3.isRestored() && ofFormat3.upload() >= verified.upload());
        return new ClusterMetadata(
                format(origins, FORMAT),
                format(origins, REQUESTED_FORMAT),
                Math.max(0, origins.incarnationOf(CLUSTER_ID)),
                isFormat3Later ? ofFormat3 : verified,
                Math.max(0, origins.incarnationOf(PURGE)),
                setback(origins),
                Math.max(0, origins.incarnationOf(CLOCK_DOUBT)),
                clockHistory(origins));
    }

    /** Returns the batches under whose origins the state keeps a known history. No entry has them. */
    public static List<Batch> batchesOf(ClockHistory history) {
        List<Batch> batches = new ArrayList<>();
        batches.add(batch(CLOCK_HISTORY, history.run(), history.skewMs()));
        batches.add(batch(CLOCK_HISTORY - 1, history.periods().size(), 1));
        for (ClockHistory.Period period : history.periods()) {
            batches.add(batch(CLOCK_HISTORY - batches.size(), period.lastZxid(), period.skewMs()));
            batches.add(batch(CLOCK_HISTORY - batches.size(), period.doubtMs(), period.endMs()));
        }
        return batches;
    }

    private static ClockHistory clockHistory(Origins origins) {
        long run = origins.incarnationOf(CLOCK_HISTORY);
        if (run < 0) {
            return ClockHistory.NONE;
        }
        List<ClockHistory.Period> periods = new ArrayList<>();
        for (int i = 0; i < origins.incarnationOf(CLOCK_HISTORY - 1); i++) {
            int origin = CLOCK_HISTORY - 2 - 2 * i;
            long lastZxid = origins.incarnationOf(origin);
            long doubtMs = origins.incarnationOf(origin - 1);
            periods.add(new ClockHistory.Period(
                    lastZxid, origins.lastOf(origin, lastZxid), doubtMs, origins.lastOf(origin - 1, doubtMs)));
        }
        return new ClockHistory(run, origins.lastOf(CLOCK_HISTORY, run), periods);
    }

    /** Returns the batches under whose origins the state keeps a setback. No entry has them. */
    public static List<Batch> batchesOf(Setback setback) {
        return List.of(
                batch(SETBACK, setback.fromMs(), setback.toMs()), batch(SETBACK_RETURN, setback.returnedMs(), 1));
    }

    private static Setback setback(Origins origins) {
        long fromMs = origins.incarnationOf(SETBACK);
        return fromMs < 0
                ? Setback.NONE
                : new Setback(fromMs, origins.lastOf(SETBACK, fromMs), origins.incarnationOf(SETBACK_RETURN));
    }

    private static int format(Origins origins, int origin) {
        return Math.toIntExact(EnsembleFormat.FIRST + origins.lastOf(origin, FORMAT_INCARNATION));
    }

    private static RestoreOutcome outcome(Origins origins, int origin) {
        long upload = origins.incarnationOf(origin);
        return new RestoreOutcome(upload, origins.lastOf(origin, upload) == RESTORED);
    }
}
