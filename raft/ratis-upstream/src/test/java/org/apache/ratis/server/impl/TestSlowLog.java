package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Appends, truncations and a shutdown while the threads of the log are behind. */
class TestSlowLog extends ScriptedServerBase {
    private final SlowDisk disk = new SlowDisk();

    TestSlowLog() {
        stateMachine = () -> disk;
    }

    @AfterEach
    void releaseDisk() {
        disk.gate.complete(null);
    }

    @Test
    void aRepeatedAppendWaitsForTheFsync() throws Exception {
        startWithBusyWorker();

        Future<?> repeated = appendToLog(1, 8, 8);

        assertFalse(repeated.isDone(), "A repeated append completes before the fsync");
    }

    @Test
    void anAppendAfterATruncationWaitsForTheFsync() throws Exception {
        startWithBusyWorker();

        Future<?> conflicting = appendToLog(2, 3, 3);
        // Makes the worker sync both entries together.
        var _ = appendToLog(2, 4, 4);
        disk.holdNextFlush();
        disk.reached.get();

        assertFalse(conflicting.isDone(), "An append after a truncation completes before the fsync");
    }

    @Test
    void aQueuedTruncationLowersTheFlushIndex() throws Exception {
        startWithBusyWorker();

        var _ = appendToLog(2, 3, 4);

        assertEquals(
                2,
                server.getRaftLog().getFlushIndex(),
                "The flush index covers unwritten entries while a truncation is queued");
    }

    @Test
    void closingWaitsForASlowFsync() throws Exception {
        startWithBusyWorker();
        FutureTask<Void> close = closeTask();

        new Thread(close).start();
        boolean hasClosed = endsSoon(close);
        releaseDisk();
        close.get();

        assertFalse(hasClosed, "The log closes its file while the worker uses it");
    }

    @Test
    void closingDoesNotDeadlockWithTheEviction() throws Exception {
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(1));
        start("abc");
        appendToLog(1, 0, 7).get();
        ReentrantReadWriteLock lock =
                (ReentrantReadWriteLock) field(RaftLogBase.class, "lock").get(server.getRaftLog());
        AwaitToRun eviction = (AwaitToRun) get(server.getRaftLog(), "cacheEviction");
        Thread evictor = (Thread) ((AtomicReference<?>) get(eviction, "daemon")).get();
        FutureTask<Void> close = closeTask();
        Thread closer = new Thread(close);

        lock.readLock().lock();
        try {
            closer.start();
            await(() -> lock.hasQueuedThread(closer));
            await(() -> {
                eviction.signal();
                return lock.hasQueuedThread(evictor) || !evictor.isAlive();
            });
        } finally {
            lock.readLock().unlock();
        }
        boolean hasClosed = endsSoon(close);
        closer.interrupt();
        closer.join();

        assertTrue(hasClosed, "Closing the log deadlocks with the cache eviction");
    }

    /** Syncs the entries up to 7, and leaves the worker in the fsync of entry 8. */
    private void startWithBusyWorker() throws Exception {
        start("abc");
        appendToLog(1, 0, 7).get();
        disk.holdNextFlush();
        var _ = appendToLog(1, 8, 8);
        disk.reached.get();
    }

    /** Returns the future for which a follower waits before it acknowledges the entries. */
    private Future<Void> appendToLog(long term, long first, long last) {
        List<LogEntryProto> entries = LongStream.rangeClosed(first, last)
                .mapToObj(index -> entry(term, index))
                .collect(Collectors.toList());
        return JavaUtils.allOf(server.getRaftLog().append(entries));
    }

    private FutureTask<Void> closeTask() {
        return new FutureTask<>(() -> {
            server.getRaftLog().close();
            return null;
        });
    }

    /** The worker waits for the state machine's flush before each fsync. */
    private static final class SlowDisk extends BaseStateMachine {
        volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
        volatile CompletableFuture<Void> reached = new CompletableFuture<>();

        @Override
        public CompletableFuture<Void> flush(long index) {
            CompletableFuture<Void> current = gate;
            reached.complete(null);
            return current;
        }

        /** Also ends the flush that is held now. */
        void holdNextFlush() {
            CompletableFuture<Void> current = gate;
            gate = new CompletableFuture<>();
            reached = new CompletableFuture<>();
            current.complete(null);
        }
    }
}
