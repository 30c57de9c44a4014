package io.paddock.server.request.pipeline;

import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.wire.Call;

/** Chooses the line of the audit log for a request of a client. Thread-safe. */
final class RequestAudit {

    private RequestAudit() {}

    /** Logs an operator request that was refused before its client's rights were checked. Ignores other requests. */
    static void refused(AuditLog audit, PendingRequest request, String error) {
        Call call = request.call() instanceof Call.Refused refused
                ? refused.original().orElse(refused)
                : request.call();
        if (call instanceof Call.Operate operate && operate.request().isForOperators()) {
            audit.operatorAsked(operate, request.requester().sessionId(), request.identities(), "", error);
        }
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
