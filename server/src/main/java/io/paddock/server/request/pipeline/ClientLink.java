package io.paddock.server.request.pipeline;

import io.paddock.outcome.Change;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.Call;
import java.util.concurrent.Executor;

/** The connection below a {@link RequestPipeline}. Thread-safe unless stated otherwise. */
public interface ClientLink {

    /** Returns the event loop, which runs tasks in the thread that reads the connection. */
    Executor loop();

    /** Returns whether the calling thread is that of the event loop. For assertions. */
    boolean inEventLoop();

    /** Runs a task in the event loop after other connections have had their turn. Only for the event loop. */
    default void inNextTurn(Runnable task) {
        loop().execute(task);
    }

    /** Returns whether the client reads its replies, so that the server may answer more. Only for the event loop. */
    default boolean isTaking() {
        return true;
    }

    /** Sends what is in the outbox, and continues with waiting requests. Only for the event loop. */
    void flush();

    /**
     * Called when a handshake or reconfig is done, so that further requests may be processed. Only for the event loop.
     */
    void opened();

    /** Sends what is in the outbox, and then closes the connection. */
    void closeAfterFlush(String reason);

    /** Closes the connection without waiting for the client. */
    default void closeNow(String reason) {
        closeAfterFlush(reason);
    }

    /** Closes the connection soon, because its session, which now has this timeout, has moved to another server. */
    default void leave(int timeoutMs) {
        closeNow("the session has moved to another server");
    }

    /** Logs that this client's request is not served for lack of something. The caller may hold the publish lock. */
    default void report(Shortage shortage) {}

    /**
     * Returns whether the client is a library of ZooKeeper, which resumes its session after a lost connection. The caller
     * holds the publish lock.
     */
    default boolean reconnects() {
        return false;
    }

    /** Returns whether the access rules let the client get an event. The caller holds the publish lock. */
    default boolean mayHear(Change change) {
        return true;
    }

    /** Returns a read as the access rules permit it now. The caller holds the publish lock. */
    default PendingRequest renewed(PendingRequest read) {
        return read;
    }

    /** Reports a request that an ACL has denied. The caller holds the publish lock. */
    default void deniedByAcl(Call call) {}

    /** Takes the one-shot watches that an event without a grant has used up. The caller holds the publish lock. */
    default void withhold(Call.SetWatches watches) {}

    /** Called when a request of {@code requestBytes} was answered. The caller holds the publish lock. */
    void answered(int requestBytes);

    /** The reasons for which this server does not serve a request that ZooKeeper would. */
    enum Shortage {
        MEMORY,
        DISK_SPACE
    }
}
