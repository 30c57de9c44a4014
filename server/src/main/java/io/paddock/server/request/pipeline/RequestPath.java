package io.paddock.server.request.pipeline;

import io.paddock.acl.Identity;
import io.paddock.budget.MemoryBudget;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.read.LongReplies;
import io.paddock.server.request.read.ReadMarks;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import java.util.List;

/** The entry point for the requests of all connections. Thread-safe. */
public final class RequestPath {

    private final SharedParts parts;

    /**
     * Creates the path. All connections share these parts.
     *
     * @param wakeups wakes the clients whose writes were answered
     * @param marks delays linearizable reads
     * @param loader loads records that are not in memory
     * @param features the features that clients can read
     * @param ensemble changes the members
     * @param operator runs the requests of operators
     * @param audit records who changed what
     * @param budget limits the memory that clients make this server hold
     */
    public RequestPath(
            PublishedState state,
            WriteBatcher batcher,
            ClientWakeups wakeups,
            ReadMarks marks,
            RecordLoader loader,
            ServerFeatures features,
            EnsembleChanger ensemble,
            OperatorActions operator,
            ServerStatistics statistics,
            AuditLog audit,
            MemoryBudget budget) {
        parts = new SharedParts(
                state,
                batcher,
                wakeups,
                marks,
                loader,
                features,
                ensemble,
                operator,
                statistics,
                audit,
                budget,
                new LongReplies(statistics, System::nanoTime));
    }

    /**
     * Creates the pipeline of a new connection.
     *
     * @param owner the number of the connection
     * @param identities the initial identities: the address
     */
    public RequestPipeline open(ClientLink link, Outbox outbox, Owner owner, List<Identity> identities) {
        return new RequestPipeline(parts, link, outbox, owner, identities);
    }

    /** Returns the number of writes that are not applied yet. */
    public int outstandingWrites() {
        return parts.batcher().outstanding();
    }

    /** Returns the last published zxid, or the previous one. */
    public long zxid() {
        return parts.state().zxid();
    }

    /** Returns the identity of the history, or 0 if the ensemble has none yet. */
    public long history() {
        return parts.state().machine().history();
    }

    /** Returns the format of the ensemble, as of the last entry applied here. */
    public int format() {
        return parts.state().machine().format();
    }
}
