package io.paddock.cluster.faults.network;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The state of one {@link Way}. Several faults may block or delay it at once; it is open when all of them have ended.
 * Guarded by its own lock.
 */
final class Flow {
    /** Linux sends a lost packet again after at least this time, and doubles it after each further loss. */
    private static final int RETRANSMISSION_MS = 200;

    private static final int RETRANSMISSIONS_MAX = 4;
    private static final int PIECES_PER_SECOND = 25;

    private final Random random = new Random(0);

    @GuardedBy("this")
    private int lossPercent;

    @GuardedBy("this")
    private int blocks;

    @GuardedBy("this")
    private int delayMs;

    /** 0 for no limit. */
    @GuardedBy("this")
    private int bytesPerSecond;

    /** When the data of all connections so far has passed the limit. */
    @GuardedBy("this")
    private long freeNanos = System.nanoTime();

    @GuardedBy("this")
    private long limitedBytes;

    /** The port whose next piece of at least {@link #corruptedBytesMin} gets a wrong bit, or 0. */
    @GuardedBy("this")
    private int corruptedPort;

    @GuardedBy("this")
    private int corruptedBytesMin;

    synchronized void corruptOnce(int port, int bytesMin) {
        corruptedPort = port;
        corruptedBytesMin = bytesMin;
    }

    synchronized boolean hasCorrupted() {
        return corruptedPort == 0;
    }

    synchronized void corruptIfDue(int port, byte[] piece, int length) {
        if (port == corruptedPort && length >= corruptedBytesMin) {
            piece[random.nextInt(length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            corruptedPort = 0;
        }
    }

    synchronized long limitedBytes() {
        return limitedBytes;
    }

    synchronized void limit(int wantedBytesPerSecond) {
        bytesPerSecond = wantedBytesPerSecond;
    }

    /** Returns how much a connection may send before the others have their turn. */
    synchronized int pieceBytes(int bytesMax) {
        return bytesPerSecond == 0 ? bytesMax : Math.min(bytesMax, 1 + bytesPerSecond / PIECES_PER_SECOND);
    }

    /** Waits as long as these bytes take within the limit, which all connections share. */
    synchronized void awaitBandwidth(int bytes) throws InterruptedException {
        if (bytesPerSecond == 0) {
            return;
        }
        long now = System.nanoTime();
        long end = now + Math.max(0, freeNanos - now) + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        freeNanos = end;
        limitedBytes += bytes;
        for (long left = end - now; left > 0; left = end - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    synchronized void block() {
        blocks++;
    }

    synchronized void unblock() {
        blocks--;
        notifyAll();
    }

    /** Changes the delay of each piece of data. A negative number takes an earlier delay back. */
    synchronized void addDelay(int moreMs) {
        delayMs += moreMs;
    }

    synchronized void addLoss(int morePercent) {
        lossPercent += morePercent;
    }

    /** Waits until data may pass, including its delay. */
    synchronized void awaitPassage() throws InterruptedException {
        long leftMs = delayMs;
        for (int lost = 0; lost < RETRANSMISSIONS_MAX && random.nextInt(100) < lossPercent; lost++) {
            leftMs += (long) RETRANSMISSION_MS << lost;
        }
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(leftMs);
        while (blocks > 0 || leftMs > 0) {
            wait(blocks > 0 ? 0 : leftMs);
            leftMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        }
    }
}
