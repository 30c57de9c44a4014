package io.paddock.server.request.pipeline;

import io.paddock.budget.HeldMemory;
import io.paddock.budget.MemoryBudget;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.Room;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.read.ClientReads;
import io.paddock.server.request.read.ReadPaths;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.Call;
import io.paddock.store.ColdKey;
import io.paddock.store.LoadControl;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The waiting requests of a connection, in order: writes on their way through the log, and reads that wait for such a
 * write, for the disk, for memory, or until the client has read earlier replies.
 *
 * <p>Reads are answered in portions, so that the publish lock and the event loop are soon free for others. For the same
 * reason, a write joins the queue only when no slow read is before it, because the apply thread has to answer the reads
 * before a write.
 *
 * <p>Guarded by the publish lock, like its {@link RequestPipeline}.
 */
final class RequestQueue {

    private static final Logger LOG = LoggerFactory.getLogger(RequestQueue.class);

    /** The size of a portion, after which others have their turn. */
    static final int PORTION_BYTES = 256 << 10;
    /** The same while the budget is used up, because a client that does not read keeps its portion in memory. */
    private static final int SMALL_PORTION_BYTES = 8 << 10;
    /** The minimum that a reply counts for, because even a short one takes time. */
    private static final int ANSWER_BYTES_MIN = 256;
    /** The approximate memory of a request, without its own bytes. */
    private static final int REQUEST_BYTES = 400;

    private static final int AHEAD_MAX = 32;

    /** The memory for a page of znodes at a reserved path. */
    private static final int PAGE_BYTES = 512 << 10;

    /** A load may bring this much of ACLs and names without reserved memory. */
    private static final int UNRESERVED_BYTES_MAX = 2 << 20;

    private final Parts parts;
    private final ClientReads reads;
    private final ClientLink link;
    private final BiConsumer<PendingRequest, Runnable> operations;
    private final Runnable onAnswered;
    private final Consumer<String> onFailure;
    private final Deque<PendingRequest> queue = new ArrayDeque<>();

    private int writes;
    private int barriers;
    private long bytes;
    private long unreservedBytes;
    /** Whether a read after the last write may be slow. */
    private boolean hasSlowRead;

    /** The load for the first read, while it runs. */
    private Optional<RecordLoader.Load> load = Optional.empty();

    private boolean isAwaitingRoom;
    private boolean isApplying;
    private boolean isClosed;

    /** Memory reserved for the next long reply, until that is in the outbox. */
    private long room;

    private int portionLeft;

    /** The shared parts that a queue needs. */
    record Parts(PublishedState state, RecordLoader loader, MemoryBudget budget) {}

    /**
     * @param operations begins a read at a reserved path, and runs the task once that has its reply
     * @param onAnswered runs, with the lock held, after reads were answered that had waited for the disk or for memory
     * @param onFailure closes this queue and the connection, for a reason
     */
    RequestQueue(
            Parts parts,
            ClientReads reads,
            ClientLink link,
            BiConsumer<PendingRequest, Runnable> operations,
            Runnable onAnswered,
            Consumer<String> onFailure) {
        this.operations = operations;
        this.onFailure = onFailure;
        this.onAnswered = onAnswered;
        this.parts = parts;
        this.reads = reads;
        this.link = link;
    }

    int size() {
        return queue.size();
    }

    /** Returns the approximate size of the requests. */
    long bytes() {
        return bytes;
    }

    /** Returns how much heap the requests need without having reserved it. */
    long unreservedBytes() {
        return unreservedBytes;
    }

    private static long unreservedBytes(PendingRequest request) {
        boolean isReserved = !request.memory().equals(HeldMemory.NONE);
        return REQUEST_BYTES + (isReserved ? 0 : (long) request.bytes() * HeldMemory.COPIES);
    }

    /** Adds a request. Returns false for a write that must wait for the reads before it, or if one of them closed the queue. */
    boolean add(PendingRequest next) {
        assert link.inEventLoop();
        if (next.call().isWrite()) {
            if (mustWait() || isClosed) {
                return false;
            }
            hasSlowRead = false;
            writes++;
        } else if (writes > 0 || barriers > 0 || next.hasBarrier()) {
            barriers += next.hasBarrier() ? 1 : 0;
            hasSlowRead = hasSlowRead
                    || !ClientReads.isQuick(next.call(), parts.state().store().view());
        }
        queue.add(next);
        bytes += REQUEST_BYTES + next.bytes();
        unreservedBytes += unreservedBytes(next);
        return true;
    }

    private boolean mustWait() {
        if (queue.isEmpty()) {
            return false;
        }
        answer();
        return !queue.isEmpty() && (hasSlowRead || isHeldUp());
    }

    /** Returns whether the first read waits for something other than the log. */
    private boolean isHeldUp() {
        return load.isPresent() || isAwaitingRoom || isAnswerable(queue.peek());
    }

    /** Returns whether more requests can be answered at once. */
    boolean isBehind() {
        return load.isEmpty() && !isAwaitingRoom && isAnswerable(queue.peek());
    }

    private boolean isAnswerable(PendingRequest head) {
        return head != null && !head.call().isWrite() && !head.isBarred();
    }

    /**
     * Answers at most one portion of the reads at the head. Returns the size of the replies.
     */
    int answer() {
        assert link.inEventLoop();
        if (load.isPresent() || isAwaitingRoom || !isAnswerable(queue.peek()) || !link.isTaking()) {
            return 0;
        }
        int portion = parts.budget().isFull() ? SMALL_PORTION_BYTES : PORTION_BYTES;
        portionLeft = portion;
        StateStore store = parts.state().store();
        for (PendingRequest head = queue.peek(); portionLeft > 0 && isAnswerable(head); head = queue.peek()) {
            if (head.call() instanceof Call.Operate operate) {
                beginOperation(head, operate);
                break;
            }
            UnloadedRecords missing = reads.answer(link.renewed(head), store.view(), OptionalLong.empty());
            if (missing.isAwaitingTurn()) {
                portionLeft = 0;
            } else if (missing.isNothing()) {
                remove();
            } else {
                load(head, missing);
                break;
            }
        }
        return portion - portionLeft;
    }

    /** A read at a reserved path leaves the queue before its reply, because the connection takes no later request until then. */
    private void beginOperation(PendingRequest read, Call.Operate operate) {
        if (operate.request().readsZnodes()
                && roomFor(Math.min(PAGE_BYTES, parts.budget().replyBytesMax())) == Room.LATER) {
            return;
        }
        long held = room;
        room = 0;
        operations.accept(read, () -> parts.budget().release(held));
        remove();
    }

    /** Called when a reply of this length was added to the outbox. */
    void answered(int length) {
        portionLeft -= Math.max(ANSWER_BYTES_MIN, length);
    }

    /** Removes the first request, which was answered, unless it has closed the queue instead. */
    void remove() {
        if (isClosed) {
            return;
        }
        PendingRequest done = queue.remove();
        bytes -= REQUEST_BYTES + done.bytes();
        unreservedBytes -= unreservedBytes(done);
        if (done.call().isWrite()) {
            writes--;
        } else {
            barriers -= done.hasBarrier() ? 1 : 0;
            done.memory().release();
            releaseRoom();
        }
    }

    private void load(PendingRequest read, UnloadedRecords missing) {
        List<ColdKey> ahead = ahead();
        long bytesMax = loadBytesMax();
        startLoad(read, missing, (store, control) -> store.load(missing.keys(), ahead, bytesMax, control));
    }

    private void loadMore(PendingRequest read, UnloadedRecords missing, RecordLoader.Found earlier) {
        long bytesMax = loadBytesMax();
        startLoad(
                read, missing, (store, control) -> store.loadMore(earlier.loaded(), missing.keys(), bytesMax, control));
    }

    private long loadBytesMax() {
        return Math.max(room, UNRESERVED_BYTES_MAX);
    }

    private void startLoad(
            PendingRequest read,
            UnloadedRecords missing,
            BiFunction<StateStore, LoadControl, StateStore.Loaded> loading) {
        if (isAwaitingRoom) {
            return;
        }
        load = Optional.of(
                parts.loader().load(missing, loading, parts.state(), link.loop(), found -> goOn(read, missing, found)));
    }

    /**
     * Returns what the reads after the first one need, so that a client with many reads does not wait for the disk once
     * per read.
     */
    private List<ColdKey> ahead() {
        return queue.stream()
                .skip(1)
                .limit(AHEAD_MAX)
                .takeWhile(next -> !next.call().isWrite())
                .flatMap(next -> ReadPaths.recordFor(next.call()).stream())
                .toList();
    }

    private void goOn(PendingRequest read, UnloadedRecords missing, RecordLoader.Found found) {
        parts.state().lock().lockShared();
        try {
            load = Optional.empty();
            if (isClosed) {
                releaseRoom();
                return;
            }
            if (queue.peek() == read) {
                UnloadedRecords still = answerWith(read, missing, found);
                if (still.isNothing()) {
                    remove();
                    answer();
                } else if (!still.isAwaitingTurn()) {
                    loadMore(read, still, found);
                    return;
                }
            } else {
                answer();
            }
            onAnswered.run();
        } finally {
            parts.state().lock().unlockShared();
        }
        link.flush();
    }

    private UnloadedRecords answerWith(PendingRequest read, UnloadedRecords missing, RecordLoader.Found found) {
        if (found.loaded().bytesNeeded() > 0) {
            return switch (roomFor(found.loaded().bytesNeeded())) {
                case NOW -> missing;
                case LATER -> UnloadedRecords.AWAITING_ROOM;
                case NEVER -> reads.refuseTooLong(read);
            };
        }
        Optional<ReadView> view = parts.state().store().view(found.loaded());
        if (view.isEmpty()) {
            return missing;
        }
        RecordingView recording = new RecordingView(view.get());
        UnloadedRecords more = reads.answer(link.renewed(read), recording, found.count());
        boolean isLoaded = more.isNothing() || more.isAwaitingTurn();
        // The next load may evict what this attempt found in the cache, so it must bring those records too.
        return isLoaded || isAwaitingRoom ? more : missing.and(more).and(recording.lookups());
    }

    /**
     * Answers the reads before {@code write}, which is in the queue. Only for the apply thread.
     *
     * @return what is missing in the view for the first read that could not be answered; nothing if all were answered
     */
    UnloadedRecords answerBefore(PendingRequest write, ReadView view, OptionalLong count) {
        isApplying = true;
        try {
            for (PendingRequest head = queue.peek(); head != write && !isClosed; head = queue.peek()) {
                if (head == null || head.call().isWrite()) {
                    throw new IllegalStateException("expected " + write + " next but found " + head);
                }
                UnloadedRecords missing = answerInApply(head, view, count);
                if (!missing.isNothing()) {
                    return missing;
                }
                remove();
            }
            return UnloadedRecords.NOTHING;
        } finally {
            isApplying = false;
        }
    }

    /** A read changes no replicated state. So a failure closes its connection, and does not stop the server. */
    private UnloadedRecords answerInApply(PendingRequest read, ReadView view, OptionalLong count) {
        try {
            return reads.answer(link.renewed(read), view, count);
        } catch (RuntimeException fault) {
            LOG.error(
                    "unexpected failure while answering {}; closing its connection. Report it with this log",
                    read,
                    fault);
            onFailure.accept("internal error");
            return UnloadedRecords.NOTHING;
        }
    }

    /** Requests memory for a long reply to the first read. The apply thread does not wait for memory. */
    Room roomFor(long wanted) {
        if (wanted > parts.budget().replyBytesMax()) {
            return Room.NEVER;
        }
        if (isApplying || room >= wanted) {
            return Room.NOW;
        }
        releaseRoom();
        if (parts.budget().hold(wanted, () -> link.loop().execute(() -> roomCame(wanted)))) {
            room = wanted;
            return Room.NOW;
        }
        isAwaitingRoom = true;
        return Room.LATER;
    }

    private void roomCame(long held) {
        parts.state().lock().lockShared();
        try {
            isAwaitingRoom = false;
            room = held;
            if (!isClosed) {
                answer();
                onAnswered.run();
            }
            if (load.isEmpty()) {
                releaseRoom();
            }
        } finally {
            parts.state().lock().unlockShared();
        }
        link.flush();
    }

    private void releaseRoom() {
        if (room > 0) {
            parts.budget().release(room);
            room = 0;
        }
    }

    /** Removes all requests. Nobody gets the outcomes of the writes. */
    void close() {
        isClosed = true;
        for (PendingRequest each : queue) {
            if (!each.call().isWrite()) {
                each.memory().release();
            }
        }
        queue.clear();
        bytes = 0;
        unreservedBytes = 0;
        load.ifPresentOrElse(RecordLoader.Load::cancel, this::releaseRoom);
    }
}
