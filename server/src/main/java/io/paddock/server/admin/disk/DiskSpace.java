package io.paddock.server.admin.disk;

import io.paddock.server.config.StorageSettings;
import io.paddock.store.Footprint;

/**
 * One measurement of a server's disks, and the thresholds that follow from it.
 *
 * @param data the disk of {@code dataDir}
 * @param log the disk of {@code dataLogDir}, which may be the same
 */
record DiskSpace(Volume data, Volume log, Footprint store) {
    private static final int RESERVE_PARTS = 8;
    private static final long RESERVE_BYTES_MAX = 512L << 20;
    private static final long MARGIN_BYTES_MAX = 64L << 20;

    /** A checkpoint copies RocksDB's manifest, and the log allocates space ahead. */
    private static final long SNAPSHOT_BYTES = 6L << 20;

    private static final long PAUSE_MS_MIN = 100;
    private static final long PAUSE_MS_MAX = 2_000;
    /** Far more than clients can make a server write. */
    private static final long BYTES_PER_MS_MAX = 4L << 20;

    /** @param reserveBytes is kept for the log entries of sessions and deletions, and for writes on their way; 0 for no limit */
    record Volume(long freeBytes, long reserveBytes) {
        /** @param setting see {@link StorageSettings#diskReserveBytes} */
        static Volume of(long totalBytes, long freeBytes, long setting) {
            return new Volume(
                    freeBytes, setting < 0 ? Math.min(RESERVE_BYTES_MAX, totalBytes / RESERVE_PARTS) : setting);
        }

        private long spareBytes(long neededBytes) {
            return reserveBytes == 0 ? freeBytes : freeBytes - reserveBytes - neededBytes;
        }

        private Volume plus(long bytes) {
            return new Volume(freeBytes + bytes, reserveBytes);
        }

        private long marginBytes() {
            return Math.min(MARGIN_BYTES_MAX, reserveBytes / 4);
        }
    }

    /**
     * Returns the space for growth on the fuller disk, which is negative if there is none.
     *
     * @param before the previous result. A full disk needs a margin to recover, so that it does not flap
     */
    long spareBytes(long before) {
        return Math.min(
                data.spareBytes(store.workingBytes() + (before < 0 ? data.marginBytes() : 0)),
                log.spareBytes(before < 0 ? log.marginBytes() : 0));
    }

    /** Returns whether to free space. That begins well before growth ends, so that garbage alone rejects no write. */
    boolean isTight() {
        return data.spareBytes(store.workingBytes()) < 3 * Math.min(RESERVE_BYTES_MAX, data.reserveBytes())
                || log.spareBytes(0) < 3 * Math.min(RESERVE_BYTES_MAX, log.reserveBytes());
    }

    /**
     * Returns whether giving up the past helps. A small one frees no useful space, and temporary files displace it only
     * if writes depend on that.
     */
    boolean needsRoomOf(long pastBytes, long temporaryBytes) {
        long missingBytes = -spareBytes(-1);
        if (!hasRoomForSnapshot() || (missingBytes > 0 && pastBytes >= missingBytes)) {
            return true;
        }
        // Equal reserves suggest one disk. If they are two, the rule above still protects the log.
        DiskSpace lasting = new DiskSpace(
                data.plus(temporaryBytes),
                log.reserveBytes() == data.reserveBytes() ? log.plus(temporaryBytes) : log,
                store);
        long usefulBytes = Math.min(data.marginBytes(), log.marginBytes());
        return lasting.isTight()
                && pastBytes >= (lasting.spareBytes(-1) < 0 ? Math.min(SNAPSHOT_BYTES, usefulBytes) : usefulBytes);
    }

    /** Returns whether a second copy of the store fits. */
    boolean hasRoomToRewrite() {
        return hasRoomForSnapshot() && compactionRoomBytes() >= store.tableBytes();
    }

    /** Returns the time until the next measurement, in which clients can fill neither these disks nor the fullest other one. */
    long pauseMs(long otherSpareBytes) {
        long fillMs = isTight() ? 0 : Math.min(spareBytes(0), otherSpareBytes) / BYTES_PER_MS_MAX;
        return Math.max(PAUSE_MS_MIN, Math.min(PAUSE_MS_MAX, fillMs));
    }

    boolean hasRoomForSnapshot() {
        return data.freeBytes() - store.unflushedBytes() > SNAPSHOT_BYTES && log.freeBytes() > SNAPSHOT_BYTES;
    }

    long compactionRoomBytes() {
        return data.freeBytes() - store.unflushedBytes() - Math.max(SNAPSHOT_BYTES, 2 * data.marginBytes());
    }

    /** Returns how much log a tight disk keeps for lagging followers. */
    long retainedLogBytes() {
        return log.marginBytes();
    }
}
