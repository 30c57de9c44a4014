package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.RaftLogBase;
import io.paddock.ratis.statemachine.TransactionContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The entries of a log that wait for its disk. Upstream's Ratis commits none of them, so each write would wait for the
 * disks of the leader and of the client's server, and cloud disks often stall for a moment. In this build, the leader's
 * fsync is just one vote (Raft thesis, 10.2.1), and a server applies and answers a committed entry at once.
 *
 * <p>That is safe because a server acknowledges only fsynced entries, and no state on its disk gets ahead of its log. So a
 * power loss needs only an ordinary restart. If the store could get ahead, a start could not distinguish that from a log
 * that has lost acknowledged entries.
 *
 * <ul>
 *   <li>The store waits for the fsync, and with it checkpoints, purges and backups. So do restores, cluster IDs, formats
 *       and replays of the log archive. The change feed need not wait, because it holds only committed entries.
 *   <li>No server commits a membership before its own fsync, because Ratis stores the membership. Each term begins with
 *       one, so the entries that are applied early are of one term, and replace no others.
 *   <li>A server reaches its floor, and has caught up, only with fsynced entries.
 *   <li>A stop first writes the committed entries. If that takes more than 5 s, the server exits without writing its
 *       store.
 * </ul>
 *
 * <p>Terms, votes and memberships still wait for the disk. The disk of the last leader may lack acknowledged writes.
 *
 * <p>Guarded by this, which is taken after the log's lock.
 */
public final class Backlog {
    /** The heap of an entry's task and futures. */
    private static final int ENTRY_BYTES = 512;

    private final Queue<Unflushed> entries = new ArrayDeque<>();
    private long bytes;
    private long membersIndex = RaftLog.INVALID_LOG_INDEX;
    private boolean isClosed;

    /** A state machine that stores no entry's effects before {@link #awaitFlushed} has returned for it. */
    public interface Limit {
        /** Returns the size of the backlog from which commits wait for this server's disk. */
        long backlogBytesMax();

        /** Returns false while all commits wait for it. */
        boolean appliesBeforeFlush();
    }

    private record Unflushed(long index, int bytes) {}

    static SegmentedRaftLog.Task writeLogEntry(
            SegmentedRaftLogWorker writer, LogEntryProto entry, TransactionContext context) {
        int waiting = writer.backlog.add(entry);
        if (writer.stateMachine instanceof LogProgress progress) {
            progress.queued(entry, context != null && context.getClientRequest() != null, waiting);
        }
        return writer.writeLogEntry$ratis(entry, context);
    }

    static void postUpdateFlushedIndex(SegmentedRaftLogWorker writer, int unflushed) {
        long index = writer.getFlushIndex$ratis();
        int count = writer.backlog.flushed(index);
        if (count > 0 && writer.stateMachine instanceof LogProgress progress) {
            progress.flushed(index, count);
        }
        writer.postUpdateFlushedIndex$ratis(unflushed);
    }

    /**
     * Returns the last entry that this server may commit. Ratis stores a membership when it applies it, so that entry waits
     * for the disk. Each term begins with one, so entries that replace others wait too.
     */
    public static long commitLimit(RaftLogBase log) {
        long flushed = log.getFlushIndex();
        boolean mayPass = log instanceof SegmentedRaftLog files
                && files.fileLogWorker.stateMachine instanceof Limit limit
                && limit.appliesBeforeFlush()
                && files.fileLogWorker.backlog.permitsCommits(flushed, limit.backlogBytesMax());
        return mayPass ? Math.max(flushed, UnflushedEntries.lastIndexOf(log)) : flushed;
    }

    /** Returns whether the backlog takes more than half of its limit. */
    public static boolean isLarge(RaftLog log) {
        SegmentedRaftLogWorker writer = ((SegmentedRaftLog) log).fileLogWorker;
        return writer.stateMachine instanceof Limit limit && writer.backlog.bytes() > limit.backlogBytesMax() / 2;
    }

    /** Waits until a committed entry is on disk. Returns false if the log is closed without it, or after the timeout. */
    public static boolean awaitFlushed(RaftLog log, long index, long timeoutNanos) throws InterruptedException {
        return ((SegmentedRaftLog) log).fileLogWorker.backlog.await(log, index, timeoutNanos);
    }

    private synchronized boolean await(RaftLog log, long index, long timeoutNanos) throws InterruptedException {
        long begin = System.nanoTime();
        while (log.getFlushIndex() < index) {
            long leftNanos = timeoutNanos - (System.nanoTime() - begin);
            if (isClosed || leftNanos <= 0) {
                return false;
            }
            wait(1 + Math.min(TimeUnit.NANOSECONDS.toMillis(leftNanos), Integer.MAX_VALUE));
        }
        return true;
    }

    /** Returns the number of entries before it. */
    private synchronized int add(LogEntryProto entry) {
        Unflushed next = new Unflushed(entry.getIndex(), ENTRY_BYTES + entry.getSerializedSize());
        entries.add(next);
        bytes += next.bytes();
        if (entry.hasConfigurationEntry()) {
            membersIndex = entry.getIndex();
        }
        return entries.size() - 1;
    }

    /** Returns the number of entries that have left the backlog. */
    private synchronized int flushed(long index) {
        int before = entries.size();
        while (!entries.isEmpty() && entries.element().index() <= index) {
            bytes -= entries.remove().bytes();
        }
        notifyAll();
        return before - entries.size();
    }

    private synchronized boolean permitsCommits(long flushed, long bytesMax) {
        return membersIndex <= flushed && bytes < bytesMax;
    }

    private synchronized long bytes() {
        return bytes;
    }

    /** Called when the log's writer has ended. */
    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
