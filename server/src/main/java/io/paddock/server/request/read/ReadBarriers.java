package io.paddock.server.request.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.wire.Call;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lets each sync, each linearizable read and each read about the ensemble wait until this server has applied every change that any client saw before it
 * arrived. One before a write of the same connection is answered with that write at the latest.
 *
 * <p>Guarded by its own lock, which is always taken after the publish lock.
 */
public final class ReadBarriers {
    private final boolean isLinearizable;
    private final Supplier<CompletableFuture<Void>> readIndex;
    private final ClientWakeups wakeups;

    @GuardedBy("this")
    private final IdentityHashMap<CompletableFuture<Void>, Set<ConnectedClient>> waiting = new IdentityHashMap<>();

    /**
     * @param isLinearizable whether all reads of the tree wait
     * @param readIndex returns the barrier for a read that has just arrived
     */
    public ReadBarriers(boolean isLinearizable, Supplier<CompletableFuture<Void>> readIndex, ClientWakeups wakeups) {
        this.isLinearizable = isLinearizable;
        this.readIndex = readIndex;
        this.wakeups = wakeups;
    }

    /** Returns a request that has just arrived, with its barrier if it needs one. Only for the event loop. */
    public PendingRequest applyTo(PendingRequest request, ConnectedClient client) {
        if (request.call() instanceof Call.Sync sync) {
            return join(request.withCall(new Call.Sync(sync.path(), false)), readIndex.get(), client);
        }
        // An operator who has changed something at one server expects to find it at the next.
        boolean isOfEnsemble = request.call() instanceof Call.Operate operate
                && !operate.isWrite()
                && !operate.request().readsZnodes();
        if (isOfEnsemble || (isLinearizable && showsTree(request.call()))) {
            return join(request, readIndex.get(), client);
        }
        return request;
    }

    private PendingRequest join(PendingRequest read, CompletableFuture<Void> barrier, ConnectedClient client) {
        read.waitFor(barrier);
        if (isFirst(barrier, client)) {
            // Only an event loop that has ended rejects the task, and its clients are gone.
            CompletableFuture<Void> _ = barrier.thenRun(() -> wakeups.wakeNow(take(barrier)));
        }
        return read;
    }

    private synchronized boolean isFirst(CompletableFuture<Void> barrier, ConnectedClient client) {
        boolean isNew = !waiting.containsKey(barrier);
        waiting.computeIfAbsent(barrier, first -> new LinkedHashSet<>()).add(client);
        return isNew;
    }

    private synchronized Set<ConnectedClient> take(CompletableFuture<Void> barrier) {
        return waiting.remove(barrier);
    }

    private static boolean showsTree(Call call) {
        return switch (call.kind()) {
            case EXISTS, GET_DATA, GET_CHILDREN, GET_ACL, COUNT_DESCENDANTS, GET_EPHEMERALS, MULTI_READ, QUERIES ->
                true;
            case OPERATE -> ((Call.Operate) call).request().readsZnodes();
            case WRITE,
                    SYNC,
                    RECONFIG,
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
