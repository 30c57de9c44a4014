package io.paddock.shell.session;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** The time for which an ephemeral znode cannot expire. Its own thread renews it; any thread may ask. */
public final class Lease implements AutoCloseable {
    /*
     * A connection proves nothing: a server that is cut off from its leader still answers pings and reads, and a deposed
     * leader of ZooKeeper answers sync. So a heartbeat is a transaction, which needs a quorum.
     *
     * Even that does not restart the session's timer, because servers report their sessions to the leader separately, up
     * to half a tick later. So a heartbeat counts only when the next one has succeeded, and from the time it was sent.
     */

    private static final long RETRY_MS = 100;

    private final ZooKeeper zooKeeper;
    private final String path;
    private final LeaseTimes times;
    private final Thread thread = new Thread(this::renew, "lease");
    private final Watcher watcher = this::changed;
    private final AtomicReference<Optional<Loss>> loss = new AtomicReference<>(Optional.empty());
    private volatile long heardNanos;

    private Lease(OtherSession session, String path, LeaseTimes times) throws InterruptedException {
        this.zooKeeper = session.zooKeeper();
        this.heardNanos = session.openedNanos();
        this.path = path;
        this.times = times;
    }

    /** Starts to watch and renew an ephemeral of this session. */
    public static Lease start(OtherSession session, String path, LeaseTimes times) throws InterruptedException {
        Lease lease = new Lease(session, path, times);
        lease.thread.setDaemon(true);
        lease.thread.start();
        return lease;
    }

    /** Returns when the holder must begin to stop, by {@link System#nanoTime}. */
    public long stopAtNanos() {
        long endNanos = heardNanos + TimeUnit.MILLISECONDS.toNanos(times.validMs());
        return loss.get().map(Loss::atNanos).filter(at -> at - endNanos < 0).orElse(endNanos);
    }

    /** Returns whether the znode was deleted. The end of the session may look the same. */
    public boolean isDeleted() {
        return loss.get().filter(known -> known.code() == Code.NONODE).isPresent();
    }

    /** Waits up to a session timeout until the lease lasts well beyond its next renewal, and returns whether it does. */
    public boolean awaitFresh() throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(times.timeoutMs());
        long neededNanos = TimeUnit.MILLISECONDS.toNanos(times.heartbeatMs() + times.slackMs() / 2);
        while (stopAtNanos() - System.nanoTime() < neededNanos) {
            if (loss.get().isPresent() || endNanos - System.nanoTime() < 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(Math.min(RETRY_MS, 1 + times.slackMs() / 10));
        }
        return true;
    }

    /** Stops the renewals. The znode stays until its session ends. */
    @Override
    public void close() {
        thread.interrupt();
    }

    private void renew() {
        long previousNanos = heardNanos;
        try {
            while (loss.get().isEmpty()) {
                long sentNanos = System.nanoTime();
                Code code = heartbeat();
                // After a change of the ACL, the rejection proves as much as a success.
                boolean isCommitted = code == Code.OK || code == Code.NOAUTH;
                if (isCommitted) {
                    heardNanos = previousNanos;
                    previousNanos = sentNanos;
                }
                noteLoss(code);
                TimeUnit.MILLISECONDS.sleep(isCommitted ? times.heartbeatMs() : RETRY_MS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private Code heartbeat() throws InterruptedException {
        BlockingQueue<Integer> reply = new ArrayBlockingQueue<>(1);
        watch();
        zooKeeper.multi(List.of(Op.check(path, -1)), (code, p, context, results) -> reply.add(code), null);
        while (true) {
            Integer code = reply.poll(times.reconnectMs(), TimeUnit.MILLISECONDS);
            if (code != null) {
                return Code.get(code);
            }
            reconnect();
        }
    }

    /** The client would stay with a frozen server for two thirds of the timeout, and with one that answers pings for ever. */
    private void reconnect() {
        try {
            zooKeeper.getTestable().closeSocket();
        } catch (IOException broken) {
            // The client leaves a broken socket too.
        }
        // The client notices the closed socket with its next request.
        watch();
    }

    private void watch() {
        zooKeeper.exists(path, watcher, (code, p, context, stat) -> noteLoss(Code.get(code)), null);
    }

    private void changed(WatchedEvent event) {
        if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
            noteLoss(Code.NONODE);
        } else if (event.getState() == Watcher.Event.KeeperState.Expired) {
            noteLoss(Code.SESSIONEXPIRED);
        } else if (event.getType() == Watcher.Event.EventType.NodeDataChanged) {
            watch();
        }
    }

    private void noteLoss(Code code) {
        if (code == Code.NONODE || code == Code.SESSIONEXPIRED || code == Code.AUTHFAILED) {
            loss.updateAndGet(first -> first.or(() -> Optional.of(new Loss(code, System.nanoTime()))));
        }
    }

    private record Loss(Code code, long atNanos) {}
}
