package io.paddock.server.request.write;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Cost;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.PendingRequest.Requester;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.write.UnappliedBatches.Unapplied;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jctools.queues.MpscUnboundedArrayQueue;

/**
 * Packs the writes of all connections into batches, and sends them to the leader or its own {@link EntryProposer}.
 *
 * <p>Few batches are in progress at a time, and everything that arrives meanwhile goes into the next one, so a single
 * write does not wait. If one entry is in progress, the next one waits for clients that are about to get their replies
 * ({@link WriteCoalescing}). Over a slow network, many are in progress instead ({@link WritePace}).
 *
 * <p>A batch is kept until this server has applied it. It is sent again, in order, whenever it may have been lost:
 * after a change of the leader, a broken connection, a failed submission, a gap that the state machine reports, or a
 * long silence. The state machine skips duplicates. If it postpones a batch because of its {@link Cost}, only that batch
 * is sent again, until it is applied. A write that {@link ServerRequester#writeIn belongs to a term} leaves only for the
 * log of that term; every other copy of its batch has a no-op in its place. So has a handshake that has waited through
 * such an interruption, once its client {@link PendingRequest#withdrawIfAbandoned has given up}. One that only waits behind
 * other writes stays, because it may be the last sign of life of a client whose servers are all slow.
 *
 * <p>It has no thread of its own, because passing a write to another thread costs as much as the work itself. Every
 * thread that adds a write or completes an entry calls {@link #move} without holding a lock. If another thread is
 * already in that method, that thread does the work. Thread-safe.
 */
public final class WriteBatcher implements Runnable {

    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final int QUEUE_CHUNK = 4096;

    private final BatchSettings settings;
    private final EntryLog log;
    private final LeaderChannel leader;
    private final ToLongFunction<Request> costs;
    private final EntryProposer proposer;
    private final Later later;
    private final BatchMetrics metrics;
    private final Consumer<Throwable> fatal;

    private final MpscUnboundedArrayQueue<PendingRequest> arrived = new MpscUnboundedArrayQueue<>(QUEUE_CHUNK);

    private final AtomicInteger outstanding = new AtomicInteger();
    private final AtomicLong progress = new AtomicLong();
    private final AtomicBoolean mustSendAgain = new AtomicBoolean();
    /** Runs after the log or the leader has refused something. Nothing is sent meanwhile. */
    private final SingleTimer retryPause;

    /** Limits how long writes wait for further ones. */
    private final SingleTimer gathering;

    /** Limits how long forwarded batches wait for this leader to apply the previous entry. */
    private final SingleTimer applyWait;

    /** The number of calls of {@link #move} since no thread was in it. */
    private final AtomicInteger calls = new AtomicInteger();

    private volatile Route route = Route.NOWHERE;
    /** The last term that this server has led. Raft may be in a later one already. */
    private volatile long term;

    private volatile boolean isStopped;
    /** Grows as long as no thread is stuck in {@link #move}. */
    private final AtomicInteger moves = new AtomicInteger();

    private final UnappliedBatches unapplied = new UnappliedBatches();

    /** Only for the thread in {@link #move}. */
    private long sequence;

    /** When the last entry or batch left, by {@link System#nanoTime}. */
    private long leftNanos = System.nanoTime();

    /** When batches were last sent again or found overdue, by {@link System#nanoTime}. */
    private long interruptedNanos = System.nanoTime();

    /** Runs tasks later. */
    public interface Later {
        /** Runs {@code task} after a delay in a thread that holds no lock. Does nothing once the server is stopping. */
        void in(long delayNanos, Runnable task);
    }

    /** The destination of batches. */
    private enum Route {
        NOWHERE,
        LOG,
        LEADER
    }

    /**
     * Creates a batcher without a leader.
     *
     * @param costs estimates how much more a request costs than an ordinary write
     * @param clock the time for log entries
     * @param fatal called after a failure that would block all writes
     */
    public WriteBatcher(
            BatchSettings settings,
            EntryLog log,
            LeaderChannel leader,
            ToLongFunction<Request> costs,
            EntryClock clock,
            Later later,
            ServerStatistics statistics,
            Consumer<Throwable> fatal) {
        this.settings = settings;
        this.log = log;
        this.leader = leader;
        this.costs = costs;
        this.proposer = new EntryProposer(settings, log, clock, this, this::refused);
        this.later = later;
        ObjLongConsumer<Runnable> scheduler = (task, delayNanos) -> later.in(delayNanos, task);
        this.retryPause = new SingleTimer(scheduler, this);
        this.gathering = new SingleTimer(scheduler, this);
        this.applyWait = new SingleTimer(scheduler, this);
        this.metrics = new BatchMetrics(statistics);
        this.fatal = fatal;
    }

    /** Adds a write, which the next {@link #move} sends. Its requester gets the outcome when it is applied. */
    public void add(PendingRequest write) {
        outstanding.incrementAndGet();
        proposer.countWaiting(1, write.bytes());
        arrived.offer(write);
    }

    /**
     * Adds an encoded batch from another server, in order, for the next {@link #move}. Returns false if this server is
     * not the leader.
     */
    public boolean addForwarded(byte[] batch) {
        if (route != Route.LOG) {
            return false;
        }
        proposer.addForwarded(batch);
        return true;
    }

    /** Called when this server leads {@code newTerm} and has applied all entries of earlier terms. */
    public void lead(long newTerm) {
        term = newTerm;
        become(Route.LOG);
    }

    /** Called when another server leads and is connected. */
    public void follow() {
        become(Route.LEADER);
    }

    /** Called when there is no leader or no connection to it. */
    public void waitForLeader() {
        become(Route.NOWHERE);
    }

    private void become(Route next) {
        route = next;
        sendAgain();
        later.in(0, this);
    }

    /** Called when all unapplied batches may be lost. The next {@link #move} sends them again. */
    public void sendAgain() {
        mustSendAgain.set(true);
    }

    /** Called when the state machine has skipped a batch of this server because one before it is missing. */
    public void gap() {
        if (!unapplied.isPostponed()) {
            sendAgain();
        }
    }

    /** Returns whether such a write waits for its outcome. Looks at all writes, and can miss one that is just being sent. */
    public boolean holds(Predicate<PendingRequest> wanted) {
        for (PendingRequest write : arrived) {
            if (wanted.test(write)) {
                return true;
            }
        }
        return unapplied.contains(wanted);
    }

    /** Returns whether this server is the leader, as far as it knows. */
    public boolean leads() {
        return route == Route.LOG;
    }

    /** Returns whether writes go to another server. */
    public boolean forwards() {
        return route == Route.LEADER;
    }

    /** Returns a number that changes after each call of {@link #move}, unless a thread is stuck there. */
    public int moves() {
        return moves.get();
    }

    /** Returns whether writes are waiting that this server will propose as soon as the current entry is applied. */
    public boolean hasWaiting() {
        return route == Route.LOG && isWaiting() && !overlaps() && proposer.hasEnoughWrites();
    }

    private boolean isWaiting() {
        return !arrived.isEmpty() || proposer.hasForwarded();
    }

    private boolean overlaps() {
        return WritePace.overlaps(log.roundTripNanos());
    }

    /** Called by the apply thread before the writes of an entry are answered. */
    public void answering() {
        proposer.answering();
    }

    /** Returns the number of writes that are not applied yet. */
    public int outstanding() {
        return outstanding.get();
    }

    /** Returns a number that grows whenever a batch of this server is applied, or a part of one. */
    public long progress() {
        return progress.get();
    }

    /**
     * Called when this server applies its own batch {@code number}. Returns its requests in order, except those that
     * {@link #postponed} has returned, and forgets them.
     *
     * @throws IllegalStateException if it is not the oldest batch
     */
    public List<PendingRequest> applied(long number) {
        boolean wasPostponed = unapplied.isPostponed();
        List<PendingRequest> requests = unapplied.remove(number);
        if (wasPostponed) {
            // The state machine has skipped the later batches meanwhile.
            sendAgain();
        }
        return finished(requests);
    }

    /**
     * Called when the state machine has postponed this server's batch {@code number}. Returns the requests that it has
     * finished since the last call. The next {@link #move} sends the batch again.
     */
    public List<PendingRequest> postponed(long number, CoordinationMachine state) {
        return finished(unapplied.postpone(number, progressIn(state, number)));
    }

    /** Returns the first request of the postponed batch that is not finished. */
    public PendingRequest unfinished() {
        return unapplied.unfinished();
    }

    private int progressIn(CoordinationMachine state, long number) {
        return state.progressOf(settings.server(), settings.incarnation(), number);
    }

    private List<PendingRequest> finished(List<PendingRequest> requests) {
        outstanding.addAndGet(-requests.size());
        progress.incrementAndGet();
        return requests;
    }

    /** Returns whether this server has made the batch since it started. */
    public boolean isOwn(Batch batch) {
        return batch.server() == settings.server() && batch.incarnation() == settings.incarnation();
    }

    /** Called when {@code state} came with a snapshot. Returns the requests that it includes, in order, and forgets them. */
    public List<PendingRequest> skipTo(CoordinationMachine state) {
        long last = state.lastBatchOf(settings.server(), settings.incarnation());
        List<PendingRequest> skipped = new ArrayList<>(skipTo(last));
        if (progressIn(state, last + 1) > 0) {
            skipped.addAll(postponed(last + 1, state));
        }
        return skipped;
    }

    /**
     * Called when a snapshot includes this server's batch {@code number}. Returns the requests up to it in order and
     * forgets them.
     */
    List<PendingRequest> skipTo(long number) {
        boolean wasPostponed = unapplied.isPostponed();
        List<PendingRequest> requests = unapplied.removeUpTo(number);
        if (wasPostponed) {
            sendAgain();
        }
        return finished(requests);
    }

    /** Stops sending. */
    public void stop() {
        isStopped = true;
    }

    /**
     * Sends everything that can be sent. Call it after {@link #add}, {@link #addForwarded} and {@link #sendAgain},
     * after an entry was applied, and regularly. The caller must hold no lock, because the log and the channel have
     * their own.
     */
    public void move() {
        if (calls.getAndIncrement() != 0) {
            return;
        }
        try {
            int seen;
            do {
                seen = calls.get();
                while (!isStopped && step()) {
                    // Continue, because there may be more.
                }
            } while (!calls.compareAndSet(seen, 0));
        } catch (RuntimeException | Error fault) {
            fatal.accept(fault);
            throw fault;
        }
    }

    /** Like {@link #move}, for executors. */
    @Override
    public void run() {
        move();
    }

    private boolean step() {
        moves.lazySet(moves.get() + 1);
        if (retryPause.isRunning()) {
            return false;
        }
        if (mustSendAgain.getAndSet(false)) {
            interruptedNanos = System.nanoTime();
            resend();
        } else if (isOverdue()) {
            interruptedNanos = System.nanoTime();
            probeOrResend();
        }
        return switch (route) {
            case LOG -> propose();
            case LEADER -> forward();
            case NOWHERE -> {
                proposer.dropForwarded();
                yield false;
            }
        };
    }

    private boolean propose() {
        boolean isDue = overlaps()
                ? proposer.hasRoom() || (proposer.hasRoomToOverlap() && !isPausing())
                : proposer.hasRoom() && !isCoalescing();
        if (!isDue && !applyWait.isRunning() && proposer.hasForwarded() && proposer.awaitsOnlyApply()) {
            applyWait.start(TimeUnit.MILLISECONDS.toNanos(EntryProposer.LONG_MS));
        }
        if (!isDue || !proposer.propose(term, this::nextBatch)) {
            return false;
        }
        leftNanos = System.nanoTime();
        return true;
    }

    /** Returns whether the next entry must wait. If it already contains something, a timer limits the wait. */
    private boolean isCoalescing() {
        long nanos = unapplied.isDue() ? 0 : proposer.coalescingNanos();
        if (nanos > 0 && proposer.waitingWrites() > 0) {
            gathering.start(nanos);
        }
        return nanos > 0;
    }

    /** Returns whether the last entry or batch has only just left. If something waits, a timer ends the pause. */
    private boolean isPausing() {
        long nanos = leftNanos + WritePace.pauseNanos(log.roundTripNanos()) - System.nanoTime();
        if (nanos > 0 && (isWaiting() || unapplied.isDue())) {
            gathering.start(nanos);
        }
        return nanos > 0;
    }

    /**
     * The outcome is unknown, so retry after a pause. If this server has lost the leadership, the change of role stops
     * the retries.
     */
    private void refused() {
        mustSendAgain.set(true);
        retryPause.start(AGAIN_NANOS);
    }

    /**
     * Called when the leader has refused a batch, possibly with later ones. It was just elected and is not ready, or it
     * is no longer the leader.
     */
    public void refusedByLeader() {
        if (route == Route.LEADER) {
            refused();
        }
    }

    private boolean forward() {
        if (unapplied.size() >= settings.batchesInFlightMax() && overlaps() && isPausing()) {
            return false;
        }
        Optional<Unapplied> own = nextBatch();
        own.ifPresent(batch -> {
            leftNanos = System.nanoTime();
            leader.send(batch.bytesToForward());
        });
        return own.isPresent();
    }

    private Optional<Unapplied> nextBatch() {
        if (unapplied.isPostponed()) {
            return unapplied.takeDue();
        }
        long costLeft = unapplied.costLeft(settings, overlaps());
        List<PendingRequest> requests = new ArrayList<>();
        List<Request> commands = new ArrayList<>();
        long bytes = 0;
        long cost = 0;
        while (requests.size() < settings.batchRequestsMax() && bytes < settings.batchBytesMax() && cost < costLeft) {
            PendingRequest write = arrived.poll();
            if (write == null) {
                break;
            }
            proposer.countWaiting(-1, -write.bytes());
            if (write.receivedNanos() - interruptedNanos < 0) {
                write.withdrawIfAbandoned();
            }
            Request request = request(write);
            requests.add(write);
            commands.add(request);
            bytes += CommandCodec.lengthMax(request);
            cost += costs.applyAsLong(request);
        }
        if (requests.isEmpty()) {
            return Optional.empty();
        }
        metrics.packed(requests, arrived.size());
        return Optional.of(number(requests, commands, cost));
    }

    private Unapplied number(List<PendingRequest> requests, List<Request> commands, long cost) {
        sequence++;
        byte[] bytes = CommandCodec.encodeBatch(
                new Batch(settings.server(), settings.incarnation(), sequence, settings.enforcesQuotas(), commands));
        Unapplied batch = new Unapplied(sequence, bytes, requests, cost);
        unapplied.add(batch);
        return batch;
    }

    private static Request request(PendingRequest write) {
        Requester requester = write.requester();
        return Cost.bounded(
                new Request(requester.sessionId(), requester.owner(), write.identities(), command(write.call())));
    }

    private static Command command(Call call) {
        return call instanceof Call.Write write ? write.command() : new Command.Sync();
    }

    /** Returns whether a batch may be lost without a report. The log reports the outcome of every entry. */
    private boolean isOverdue() {
        if (route == Route.LOG && proposer.isInFlight()) {
            return false;
        }
        return unapplied.isOverdue();
    }

    /**
     * Large batches may still be on a slow link, where copies would delay all later ones. So an empty batch follows
     * them: if they are lost, the state machine reports a {@link #gap}.
     */
    private void probeOrResend() {
        if (route == Route.LEADER && unapplied.areLarge() && !unapplied.isPostponed()) {
            leader.send(unapplied
                    .takeProbe()
                    .orElseGet(() -> number(List.of(), List.of(), 0))
                    .bytesToForward());
        } else {
            resend();
        }
    }

    private void resend() {
        List<Unapplied> batches = unapplied.takeAll();
        Route current = route;
        if (current == Route.LEADER) {
            batches.forEach(batch -> leader.send(batch.bytesToForward()));
        } else if (current == Route.LOG && !batches.isEmpty()) {
            proposer.proposeAgain(term, batches);
            leftNanos = System.nanoTime();
        }
    }
}
