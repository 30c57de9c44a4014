package io.paddock.shell.command.ensemble;

import io.paddock.clients.TenantRequest;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import org.apache.zookeeper.KeeperException;

/** Sends changes of tenants and of the access rules, and explains their refusals. */
final class TenantChanges {
    private TenantChanges() {}

    /** Returns false if the change has begun, and the same request must continue it. */
    static boolean send(OtherSession server, TenantRequest request) throws KeeperException, InterruptedException {
        try {
            OperatorRequest.send(server, "tenant", request.text());
            return true;
        } catch (KeeperException.NotEmptyException unfinished) {
            return false;
        } catch (KeeperException.BadArgumentsException
                | KeeperException.NodeExistsException
                | KeeperException.NoNodeException
                | KeeperException.BadVersionException
                | KeeperException.OperationTimeoutException refused) {
            // An older release fails here.
            String reason = String.join(" ", OperatorRequest.lines(server, "tenants/refusal=" + request.id()));
            if (reason.isEmpty()) {
                throw refused;
            }
            throw switch (refused.code()) {
                case BADARGUMENTS -> ShellFailure.usage(reason);
                case OPERATIONTIMEOUT -> ShellFailure.noConnection(reason);
                default -> ShellFailure.refused(reason);
            };
        }
    }
}
