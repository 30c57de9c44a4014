package io.paddock.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The snapshots that other servers are fetching or have just fetched. A receiver needs the entries after its snapshot. It
 * first checks and installs the files, which takes longer the longer the transfer took. Guarded by {@link SnapshotFiles}.
 */
final class SentSnapshots {

    private static final long AFTERWARDS_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);
    private static final int AFTERWARDS_TRANSFERS = 10;

    private final List<Transfer> transfers = new ArrayList<>();

    /** One transfer. */
    static final class Transfer {
        private final long index;
        private final long beginNanos;
        private long neededNanos = Long.MAX_VALUE;

        private Transfer(long index, long beginNanos) {
            this.index = index;
            this.beginNanos = beginNanos;
        }

        void end(long nowNanos) {
            neededNanos = (nowNanos - beginNanos) * (1 + AFTERWARDS_TRANSFERS) + AFTERWARDS_NANOS_MIN;
        }
    }

    /** Records that the snapshot which ends at {@code index} is being sent. */
    Transfer begin(long index, long nowNanos) {
        forgetOld(nowNanos);
        Transfer transfer = new Transfer(index, nowNanos);
        transfers.add(transfer);
        return transfer;
    }

    /** Returns the last entry of the oldest such snapshot, or a number after every entry. */
    long oldestIndex(long nowNanos) {
        forgetOld(nowNanos);
        return transfers.stream().mapToLong(transfer -> transfer.index).min().orElse(Long.MAX_VALUE);
    }

    private void forgetOld(long nowNanos) {
        transfers.removeIf(transfer -> nowNanos - transfer.beginNanos > transfer.neededNanos);
    }
}
