package io.paddock.raft;

import java.util.concurrent.atomic.AtomicInteger;

/** The way of a server's writes to its leader, which the test can break for one leader. */
public final class FaultyWritePath implements WritePath {

    private static final int NOBODY = -1;

    private final AtomicInteger probes = new AtomicInteger();
    private volatile int silent = NOBODY;
    private volatile int swallowing = NOBODY;
    private volatile int leader = NOBODY;
    private volatile boolean hasWritten;
    private volatile boolean hasProbed;
    private volatile long lateMs;

    /** From now on, the peer port of this server does not answer. */
    void silence(int server) {
        silent = server;
    }

    /** From now on, this server answers pings, but proposes no forwarded write. */
    void swallowAt(int server) {
        swallowing = server;
    }

    /** Forwards a write. It arrives at once, unless the leader swallows it. */
    void write() {
        hasWritten = true;
    }

    void stopTimer() {
        lateMs = Long.MAX_VALUE;
    }

    void heal() {
        silent = NOBODY;
        swallowing = NOBODY;
        lateMs = 0;
    }

    int probes() {
        return probes.get();
    }

    @Override
    public long leaderSilentMs(int server) {
        leader = server;
        return server == silent ? Long.MAX_VALUE : 0;
    }

    @Override
    public boolean hasForwardedWrites() {
        return (hasWritten || hasProbed) && leader == swallowing;
    }

    @Override
    public void probe() {
        hasProbed = true;
        probes.incrementAndGet();
    }

    @Override
    public boolean isProbing() {
        return hasProbed && hasForwardedWrites();
    }

    @Override
    public long lateMs() {
        return lateMs;
    }
}
