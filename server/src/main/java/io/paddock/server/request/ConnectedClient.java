package io.paddock.server.request;

import io.paddock.outcome.Change;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Outbox;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/**
 * A client's connection, as seen by reads, watches and applied entries. It queues replies and events, and sends them
 * when it is woken.
 *
 * <p>Compared by identity.
 */
public interface ConnectedClient extends PendingRequest.Requester {

    /** Returns the event loop, which runs tasks in the thread that reads the connection. Thread-safe. */
    Executor loop();

    /** See {@link ClientSilence#takeHeard}. */
    boolean takeHeard(OptionalLong stoppedNanos);

    /**
     * Requests memory for a long reply, which the caller then creates at once. The caller holds the publish lock.
     *
     * @param bytes its approximate length
     */
    Room roomFor(long bytes);

    /**
     * Records that the next reply has the data or children of a znode. The caller holds the publish lock.
     *
     * @param bytes their length
     */
    void sends(String path, long bytes);

    /**
     * Returns whether the client may watch a path, because it already does or because there is memory for another
     * watch. The caller holds the publish lock.
     */
    boolean mayWatch(String path);

    /** Records that an ACL has denied a request. The caller holds the publish lock. */
    default void deniedByAcl(Call call) {}

    /**
     * Called when there is no memory for a read. Closes the connection if the read sets a watch and the client reconnects,
     * because recipes read again after a reconnection, but not after an error. The caller holds the publish lock.
     *
     * @return whether the connection is closed; otherwise the caller answers with an error
     */
    boolean closesForMemory(Call read);

    /**
     * Queues the reply to a request. The caller holds the publish lock.
     *
     * @param zxid the zxid in the reply
     */
    void answer(PendingRequest request, long zxid, Outbox.Frame frame);

    /** Queues a frame that is not a reply, and returns its length. The caller holds the publish lock. */
    int sendFrame(Outbox.Frame frame);

    /**
     * Queues the event of a change. Returns false if the client may not read the znode. Only for the apply thread,
     * which holds the publish lock exclusively.
     */
    boolean event(Change change, Outbox.Frame event);

    /**
     * Answers a portion of the reads that are no longer waiting. Returns the length of the replies. Only for the event
     * loop, which holds the publish lock shared.
     */
    int answerReads();

    /** Sends what is queued, and continues with waiting requests. Only for the event loop, without a lock. */
    void flush();

    /** Closes the connection after sending what is queued. The caller holds the publish lock. */
    void closeAfterFlush(String reason);

    /**
     * Closes the connection after sending what is queued, and answers no further request. Call it whenever a request
     * gets no reply, because clients match replies by their order. The caller holds the publish lock.
     */
    void abandon(String reason);

    /** Closes the connection soon, because its session, which now has this timeout, has moved to another server. */
    void leave(int timeoutMs);

    /** Closes the connection at once. The caller holds the publish lock. */
    void close(String reason);

    /**
     * Records that the event loop will be woken for this client. Returns false if that was recorded already, or the
     * connection is closed. Only for the apply thread.
     */
    boolean markAwaited();

    /** Records that the event loop was woken. Only for the apply thread. */
    void unmarkAwaited();
}
