package io.paddock.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One name in {@link HostAddresses}, with its look-ups. Guarded by this, which no thread holds during a look-up. */
final class HostName {
    /*
     * The thread repeats the look-up from an attempt to connect until a connection succeeds. So an ensemble without
     * faults hardly uses the name server, and a host that returns at another address is found without a further attempt.
     */

    private static final Logger LOG = LoggerFactory.getLogger(HostName.class);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Longer than the pauses between the attempts to reach a member. */
    private static final long WANTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A look-up that takes longer counts as failing. */
    private static final long HANGING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After a quiet time the address may be old, and some connections get only one attempt. */
    private static final long REFRESH_MS = 50;

    private final String host;
    private final HostAddresses.NameServer nameServer;

    /** The result of the last successful look-up. */
    @GuardedBy("this")
    private Optional<InetAddress> found = Optional.empty();

    @GuardedBy("this")
    private Optional<InetAddress> worked = Optional.empty();

    /** Why the last look-up has failed, if it has. */
    @GuardedBy("this")
    private Optional<String> failure = Optional.empty();

    /** The outcome of the next look-up. */
    @GuardedBy("this")
    private CompletableFuture<InetAddress> next = new CompletableFuture<>();

    @GuardedBy("this")
    private boolean hasThread;

    /** When the thread has started, or has finished its last look-up. */
    @GuardedBy("this")
    private long activeNanos;

    @GuardedBy("this")
    private long wantedUntilNanos;

    @GuardedBy("this")
    private boolean isTurnOfWorked;

    HostName(String host, HostAddresses.NameServer nameServer) {
        this.host = host;
        this.nameServer = nameServer;
    }

    synchronized void prepare() {
        if (found.isEmpty()) {
            want();
        }
    }

    @GuardedBy("this")
    private void want() {
        wantedUntilNanos = System.nanoTime() + WANTED_NANOS;
        if (!hasThread) {
            Thread thread = new Thread(this::run, "name-" + host);
            thread.setDaemon(true);
            thread.start();
            hasThread = true;
            activeNanos = System.nanoTime();
        }
    }

    /** The last answer of a name server that then failed may have been wrong, so it alternates with the one that worked. */
    synchronized InetAddress current() throws UnknownHostException {
        want();
        if (found.isEmpty()) {
            throw new UnknownHostException(failure.orElse(host + ": the name server has not answered yet"));
        }
        isTurnOfWorked = isFailing() && !isTurnOfWorked;
        return isTurnOfWorked ? worked.orElse(found.get()) : found.get();
    }

    @GuardedBy("this")
    private boolean isFailing() {
        return failure.isPresent() || (hasThread && System.nanoTime() - activeNanos > HANGING_NANOS);
    }

    synchronized CompletableFuture<InetAddress> find() throws UnknownHostException {
        if (found.isEmpty() && (failure.isEmpty() || !hasThread)) {
            want();
            return next.copy();
        }
        boolean isWatched = hasThread;
        InetAddress known = current();
        return isWatched
                ? CompletableFuture.completedFuture(known)
                : next.exceptionally(failed -> known).completeOnTimeout(known, REFRESH_MS, TimeUnit.MILLISECONDS);
    }

    synchronized Optional<InetAddress> worked() {
        return worked;
    }

    synchronized void connected(InetAddress address) {
        worked = Optional.of(address);
        stop();
    }

    synchronized boolean hasLeft(InetAddress address) {
        return found.isPresent() && !isFailing() && !isAt(address);
    }

    synchronized boolean isAt(InetAddress address) {
        return found.equals(Optional.of(address));
    }

    synchronized void stop() {
        wantedUntilNanos = System.nanoTime();
    }

    private void run() {
        do {
            lookUp();
            LockSupport.parkNanos(this, PAUSE_NANOS);
        } while (continues());
    }

    private synchronized boolean continues() {
        hasThread = System.nanoTime() - wantedUntilNanos < 0;
        return hasThread;
    }

    private void lookUp() {
        try {
            InetAddress address = nameServer.addressOf(host);
            if (hasLeftFor(address)) {
                LOG.info("{} has the new address {}", host, address.getHostAddress());
            }
            ended(Optional.of(address), Optional.empty()).complete(address);
        } catch (UnknownHostException | RuntimeException failed) {
            String reason = String.valueOf(failed.getMessage());
            if (beginsToFail()) {
                LOG.info("cannot look up {}, so its last address stays in use: {}", host, reason);
            }
            ended(Optional.empty(), Optional.of(reason)).completeExceptionally(failed);
        }
    }

    private synchronized boolean hasLeftFor(InetAddress address) {
        return found.isPresent() && !isAt(address);
    }

    private synchronized boolean beginsToFail() {
        return found.isPresent() && failure.isEmpty();
    }

    /** Returns the future that waits for this outcome. */
    private synchronized CompletableFuture<InetAddress> ended(Optional<InetAddress> address, Optional<String> reason) {
        found = address.isPresent() ? address : found;
        failure = reason;
        activeNanos = System.nanoTime();
        CompletableFuture<InetAddress> waiting = next;
        next = new CompletableFuture<>();
        return waiting;
    }
}
