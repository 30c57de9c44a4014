package io.paddock.server.request.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.Command;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Makes reads linearizable if that is enabled. Each read waits for a marker that was appended to the log after the read
 * arrived. Every change that any client saw before that moment is in the log before the marker, so the read sees it.
 *
 * <p>At most one marker is in progress. Reads that arrive meanwhile share the next one. A read before a write of the
 * same connection needs none: it is answered when that write is applied.
 *
 * <p>Guarded by its own lock, which is always taken after the publish lock.
 */
public final class ReadBarriers {

    /** The marker before the first one. */
    private static final long NONE = 0;

    /** The destination of markers. Empty if reads need none. */
    private final Optional<Sink> sink;

    @GuardedBy("this")
    private long submitted = NONE;

    @GuardedBy("this")
    private Set<ConnectedClient> waitingForThis = new LinkedHashSet<>();

    @GuardedBy("this")
    private Set<ConnectedClient> waitingForNext = new LinkedHashSet<>();

    /** Written by the apply thread while it holds the publish lock exclusively. */
    private volatile long applied = NONE;

    private record Sink(WriteBatcher batcher, Owner owner, ClientWakeups wakeups) {}

    private ReadBarriers(Optional<Sink> sink) {
        this.sink = sink;
    }

    /** Reads return what this server has applied. */
    public static ReadBarriers off() {
        return new ReadBarriers(Optional.empty());
    }

    /**
     * Reads return at least what any client of any server saw before they arrived.
     *
     * @param owner this server, which puts the markers into its own batches
     * @param wakeups wakes the clients with waiting reads after the marker was applied
     */
    public static ReadBarriers through(WriteBatcher batcher, Owner owner, ClientWakeups wakeups) {
        return new ReadBarriers(Optional.of(new Sink(batcher, owner, wakeups)));
    }

    /** Returns the marker for a read that has just arrived. Only for the event loop, which holds the publish lock. */
    public long markFor(PendingRequest read, ConnectedClient reader) {
        return sink.isEmpty() || !showsTree(read.call()) ? NONE : join(reader);
    }

    private synchronized long join(ConnectedClient reader) {
        waitingForNext.add(reader);
        long mark = submitted + 1;
        if (submitted == applied) {
            submitNext();
        }
        return mark;
    }

    @GuardedBy("this")
    private void submitNext() {
        submitted++;
        waitingForThis = waitingForNext;
        waitingForNext = new LinkedHashSet<>();
        Sink to = sink.orElseThrow();
        to.batcher().add(ServerRequester.write(to.owner(), new Command.Sync(), outcome -> applied()));
    }

    /** Only for the apply thread, which holds the publish lock exclusively. */
    private void applied() {
        ClientWakeups wakeups = sink.orElseThrow().wakeups();
        synchronized (this) {
            applied = submitted;
            waitingForThis.forEach(wakeups::add);
            waitingForThis = new LinkedHashSet<>();
            if (!waitingForNext.isEmpty()) {
                submitNext();
            }
        }
    }

    /** Returns whether this read may be answered from the state here. The caller holds the publish lock. */
    public boolean allow(PendingRequest read) {
        return read.mark() <= applied;
    }

    private static boolean showsTree(Call call) {
        return switch (call.kind()) {
            case EXISTS, GET_DATA, GET_CHILDREN, GET_ACL, COUNT_DESCENDANTS, GET_EPHEMERALS, MULTI_READ, QUERIES ->
                true;
            case WRITE,
                    SYNC,
                    RECONFIG,
                    OPERATE,
                    WHO_AM_I,
                    CONSTANT,
                    SET_WATCHES,
                    ADD_WATCH,
                    REMOVE_WATCHES,
                    PING,
                    AUTHENTICATE,
                    SASL,
                    REFUSED -> false;
        };
    }
}
