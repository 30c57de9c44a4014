package io.paddock.raft.election;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.ratis.RaftThreads;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Reports changes of the leader and of this server's role to the state, in order, from its own thread.
 *
 * <p>Ratis has callbacks from many threads, some of which hold its locks, and none for some changes. So
 * these callbacks only wake this thread, which compares the current state with the last one. It also does so several
 * times per second without a callback.
 */
public final class RoleMonitor {

    static final long LOOK_MS = 100;

    /** The pause while a server has a leader, and its log is flushed and does not grow. */
    static final long IDLE_LOOK_MS = 500;

    /** The current state, and the time until the next check. */
    public record Role(boolean isAlive, OptionalInt leader, long term, boolean isLeaderReady, long pauseMs) {}

    private final Supplier<Role> look;
    private final ReplicatedState state;
    private final FatalHandler fatal;
    private final Thread thread;
    private volatile boolean woken;
    private volatile boolean closed;
    private Role last = new Role(true, OptionalInt.empty(), 0, false, LOOK_MS);

    public RoleMonitor(Supplier<Role> look, ReplicatedState state, FatalHandler fatal) {
        this.look = look;
        this.state = state;
        this.fatal = fatal;
        this.thread = new Thread(this::run, "raft-role");
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Called when something may have changed. Any thread may call it while holding any lock. */
    public void wake() {
        woken = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        try {
            while (awaitWake()) {
                report(look.get());
            }
        } catch (Throwable t) {
            fatal.halt("could not report a leader change", t);
        }
    }

    /** A redundant check does no harm. */
    private boolean awaitWake() {
        if (!woken && !closed) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(last.pauseMs()));
        }
        woken = false;
        return !closed;
    }

    private void report(Role now) {
        if (!now.isAlive() && !closed) {
            fatal.halt(
                    "replication stopped unexpectedly; an earlier log message has the reason",
                    new IllegalStateException("Raft was closed"));
        }
        boolean isSameTerm = now.term() == last.term();
        if (last.isLeaderReady() && !(now.isLeaderReady() && isSameTerm)) {
            state.leadershipLost();
        }
        if (!now.leader().equals(last.leader()) || (!isSameTerm && now.leader().isPresent())) {
            state.leaderChanged(now.leader(), now.term());
        }
        if (now.isLeaderReady() && !(last.isLeaderReady() && isSameTerm)) {
            state.leaderReady(now.term());
        }
        last = now;
    }

    /** Ends the thread, after which nothing is reported. Must not be called by that thread. */
    public void stop() {
        closed = true;
        LockSupport.unpark(thread);
        RaftThreads.join(thread);
    }
}
