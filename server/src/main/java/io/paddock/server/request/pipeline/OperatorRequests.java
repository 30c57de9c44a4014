package io.paddock.server.request.pipeline;

import io.paddock.budget.HeldMemory;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.write.WriteReplies;
import io.paddock.tree.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a reconfig or a request on a reserved path, once its turn has come. A read gets its turn in the queue of its
 * connection, and any other request by passing the log. The connection takes no later request until the reply. Immutable.
 */
final class OperatorRequests {

    private final SharedParts parts;
    private final ConnectedClient client;
    private final ClientLink link;
    private final Consumer<List<PendingRequest>> take;
    private final BooleanSupplier isClosed;

    /** @param take sends writes of the client through the log */
    OperatorRequests(
            SharedParts parts,
            ConnectedClient client,
            ClientLink link,
            Consumer<List<PendingRequest>> take,
            BooleanSupplier isClosed) {
        this.parts = parts;
        this.client = client;
        this.link = link;
        this.take = take;
        this.isClosed = isClosed;
    }

    /** Returns whether the request has more to do after its way through the log. */
    static boolean isOne(PendingRequest request) {
        return request.call() instanceof Call.Reconfig || request.call() instanceof Call.Operate;
    }

    /** Starts the work of the request. Only for the apply thread. */
    void begin(PendingRequest request) {
        Executor loop = client.loop();
        if (request.call() instanceof Call.Reconfig reconfig) {
            parts.ensemble()
                    .change(reconfig, request.identities(), last -> loop.execute(() -> endReconfig(request, last)));
            return;
        }
        operate(request, () -> {});
    }

    /**
     * Starts a request on a reserved path. The caller holds the publish lock.
     *
     * @param done runs in the event loop once the reply is in the outbox, or the write on its way
     */
    void operate(PendingRequest request, Runnable done) {
        Executor loop = client.loop();
        Call.Operate operate = (Call.Operate) request.call();
        // The request keeps its memory, because its data may still go through the log.
        PendingRequest operation = request.withCall(operate);
        request.hold(HeldMemory.NONE);
        parts.operator()
                .run(
                        operate,
                        client.sessionId(),
                        request.identities(),
                        next -> loop.execute(() -> endOperation(operation, next, done)));
    }

    /** Sends the final write of a reconfig through the log. Only for the event loop. */
    private void endReconfig(PendingRequest reconfig, Optional<Command> last) {
        if (last.isEmpty()) {
            link.closeAfterFlush("the outcome of its reconfig is unknown");
            return;
        }
        take.accept(List.of(new PendingRequest(
                client, reconfig.xid(), reconfig.opCode(), new Call.Write(last.get()), reconfig.identities(), 0)));
    }

    /** Continues a request on a reserved path. Only for the event loop. */
    private void endOperation(PendingRequest operation, OperatorActions.Next next, Runnable done) {
        if (next instanceof OperatorActions.Write write) {
            PendingRequest admitted = new PendingRequest(
                    client,
                    operation.xid(),
                    operation.opCode(),
                    new Call.Write(write.command()),
                    write.identities(),
                    operation.bytes());
            admitted.hold(operation.memory());
            take.accept(List.of(admitted));
        } else {
            reply(operation, (OperatorActions.Answer) next);
        }
        done.run();
        link.opened();
        link.flush();
    }

    private void reply(PendingRequest operation, OperatorActions.Answer answer) {
        parts.state().lock().lockShared();
        try {
            if (!isClosed.getAsBoolean()) {
                long zxid = parts.state().zxid();
                Outcome outcome = new Outcome(zxid, answer.error(), result(operation, answer), List.of(), 0);
                client.answer(operation, zxid, WriteReplies.frame(operation, outcome));
            }
            operation.memory().release();
        } finally {
            parts.state().lock().unlockShared();
        }
    }

    private static Result result(PendingRequest operation, OperatorActions.Answer answer) {
        if (answer.error() != ErrorCode.OK) {
            return Result.None.INSTANCE;
        }
        return ((Call.Operate) operation.call()).request().isReading()
                ? new Result.Data(answer.data(), ServerFeatures.statOf(answer.data()))
                : new Result.Stated(ServerFeatures.statOf(Bytes.NULL));
    }
}
