package io.paddock.server.request.pipeline;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.wire.Call;
import java.util.List;

/** Chooses the line of the audit log for a request of a client. Thread-safe. */
final class RequestAudit {

    private RequestAudit() {}

    /** Logs a denied write, and an operator request that was refused before its client's rights were checked. */
    static void refused(AuditLog audit, PendingRequest request, String error) {
        Call call = request.call() instanceof Call.Refused refused
                ? refused.original().orElse(refused)
                : request.call();
        if (call instanceof Call.Operate operate && operate.request().isForOperators()) {
            audit.operatorAsked(operate, request.requester().sessionId(), request.identities(), "", error);
        } else if (error.equals(ErrorCode.NO_AUTH.name()) && request.call() instanceof Call.Refused) {
            Outcome denied = new Outcome(0, ErrorCode.NO_AUTH, Result.None.INSTANCE, List.of(), 0);
            audit.answered(
                    request.opCode(),
                    commandOf(call),
                    denied,
                    request.requester().sessionId(),
                    request.identities());
        }
    }

    private static Command commandOf(Call call) {
        if (call instanceof Call.Operate operate) {
            return operate.write();
        }
        return call instanceof Call.Write write ? write.command() : new Command.Refused(ErrorCode.NO_AUTH);
    }

    /** A write takes effect even if its client has closed the connection. An operator request does not run then. */
    static void completed(AuditLog audit, PendingRequest write, Outcome outcome, boolean isClosed) {
        if (write.call() instanceof Call.Write call) {
            audit.answered(
                    write.opCode(), call.command(), outcome, write.requester().sessionId(), write.identities());
        } else if (outcome.error() != ErrorCode.OK) {
            refused(audit, write, outcome.error().name());
        } else if (isClosed) {
            refused(audit, write, "CONNECTION_LOSS");
        }
    }
}
