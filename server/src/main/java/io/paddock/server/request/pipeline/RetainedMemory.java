package io.paddock.server.request.pipeline;

import io.paddock.budget.MemoryBudget;
import io.paddock.command.Command;
import io.paddock.machine.CoordinationMachine;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.Call;
import io.paddock.session.SessionTable;
import io.paddock.tree.CreateMode;
import io.paddock.watch.WatchTable;
import java.util.function.ToLongFunction;

/**
 * The memory that one client makes this server hold until it gives it up: its session, watches, ephemerals and identities. When the
 * budget is nearly used up, a client that holds much cannot add to it, but others can still add a little.
 *
 * <p>Guarded by the publish lock, except for {@link #mayOpenSession}, {@link #prove} and {@link #close}, which only the event loop calls.
 */
final class RetainedMemory {

    /** A user name and a hash fit into this. The server always accepts that much. */
    private static final int SHORT_IDENTITY_CHARS = 300;

    /** The heap of an identity without its characters. */
    private static final int IDENTITY_BYTES = 120;

    private static final int SMALL_TABLES_DIVISOR = 16;

    private final PublishedState state;
    private final MemoryBudget budget;
    private final ServerStatistics statistics;
    private final ConnectedClient client;
    private long identityChars;
    private long identityBytes;

    RetainedMemory(PublishedState state, MemoryBudget budget, ServerStatistics statistics, ConnectedClient client) {
        this.state = state;
        this.budget = budget;
        this.statistics = statistics;
        this.client = client;
    }

    /** Returns whether the client may watch a path, because it already does or because there is memory for another watch. */
    boolean mayWatch(String path) {
        if (!refuses(WatchTable.bytesOf(path)) || state.watches().containsAny(path, client)) {
            return true;
        }
        statistics.count(Counter.WATCHES_REJECTED);
        return false;
    }

    /** Returns the write, or a refusal in its place if it creates a znode that stays in memory and there is none for it. */
    PendingRequest afforded(PendingRequest write) {
        if (!(write.call() instanceof Call.Write call)) {
            return write;
        }
        if (refuses(sum(call.command(), RetainedMemory::ephemeralBytes))) {
            statistics.count(Counter.EPHEMERALS_REJECTED);
        } else if (refusesTables(sum(call.command(), CoordinationMachine::tableBytes))) {
            statistics.count(Counter.CONTAINERS_REJECTED);
        } else {
            return write;
        }
        return write.withCall(new Call.Write(new Command.Refused(ErrorCode.THROTTLED_OP)));
    }

    /** Adds up the memory for the creates in a command. */
    private static long sum(Command command, ToLongFunction<Command.Create> bytes) {
        if (command instanceof Command.Multi multi) {
            return multi.parts().stream().mapToLong(part -> sum(part, bytes)).sum();
        }
        return command instanceof Command.Create create ? bytes.applyAsLong(create) : 0;
    }

    private static long ephemeralBytes(Command.Create create) {
        boolean isEphemeral = CreateMode.isKnown(create.flags())
                && CreateMode.ofFlags(create.flags()).isEphemeral();
        return isEphemeral ? SessionTable.ephemeralBytes(create.path()) : 0;
    }

    /** The tables belong to no client. While they are small, the watches of one client must not block them for all. */
    private boolean refusesTables(long bytes) {
        return bytes > 0
                && budget.refuses(bytes)
                && state.machine().tableBytes() + bytes > budget.bytesMax() / SMALL_TABLES_DIVISOR;
    }

    /**
     * Returns whether there is memory for another session. Sessions have the reserve for clients that hold little, and
     * nothing else can block the first ones. Takes the publish lock.
     */
    boolean mayOpenSession() {
        if (!budget.refuses(SessionTable.SESSION_BYTES, 0)) {
            return true;
        }
        state.lock().lockShared();
        try {
            return state.sessions().sessionBytes() < budget.bytesMax() / SMALL_TABLES_DIVISOR;
        } finally {
            state.lock().unlockShared();
        }
    }

    private boolean refuses(long bytes) {
        return bytes > 0 && budget.refuses(bytes) && budget.refuses(bytes, held());
    }

    /** Returns roughly how much the client already holds. */
    private long held() {
        long watches = state.watches().pathCount(client);
        long ephemerals = state.sessions().ephemeralCount(client.sessionId());
        return watches * WatchTable.bytesOf("") + ephemerals * SessionTable.ephemeralBytes("") + identityBytes;
    }

    /** Counts an identity of this length. Returns false if there is no memory for it. */
    boolean prove(int chars) {
        long bytes = IDENTITY_BYTES + (long) chars;
        if (identityChars + chars > SHORT_IDENTITY_CHARS && budget.refuses(bytes, identityBytes)) {
            return false;
        }
        identityChars += chars;
        identityBytes += bytes;
        budget.addLasting(bytes);
        return true;
    }

    /** Releases the memory for the identities when the connection ends. */
    void close() {
        budget.addLasting(-identityBytes);
        identityBytes = 0;
    }
}
