package io.paddock.server.request.apply;

import io.paddock.command.Command;
import io.paddock.machine.Cost;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.Call;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the limit and the client behind a refused write whose error code also has ordinary causes. Logs each limit at most
 * once a minute. Only for the apply thread.
 */
final class LimitLog {

    private static final Logger LOG = LoggerFactory.getLogger(LimitLog.class);
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<ErrorCode, Long> loggedNanos = new EnumMap<>(ErrorCode.class);
    private final Map<ErrorCode, String> clients = new EnumMap<>(ErrorCode.class);

    /** Called for each write of this server's clients, while the publish lock is held. */
    void answered(PendingRequest request, Outcome outcome) {
        ErrorCode error = outcome.error();
        if (error == ErrorCode.OK || !(request.call() instanceof Call.Write write)) {
            return;
        }
        Long logged = loggedNanos.get(error);
        if (logged != null && System.nanoTime() - logged < QUIET_NANOS) {
            return;
        }
        List<Command> parts = write.command() instanceof Command.Multi multi ? multi.parts() : List.of(write.command());
        if ((error == ErrorCode.INVALID_ACL && Cost.expandsTooMuch(parts, request.identities()))
                || (error == ErrorCode.NOT_EMPTY
                        && parts.stream().anyMatch(Command.DeleteTreeIfPresent.class::isInstance))
                || (error == ErrorCode.BAD_ARGUMENTS && Cost.hasReachedTooMuch(outcome.result()))) {
            loggedNanos.put(error, System.nanoTime());
            clients.put(error, clientOf(request));
        }
    }

    private static String clientOf(PendingRequest request) {
        String session = "session 0x" + Long.toHexString(request.requester().sessionId());
        return request.identities().stream()
                .filter(identity -> identity.scheme().equals("ip"))
                .findFirst()
                .map(address -> address.id() + ", " + session)
                .orElse(session);
    }

    /** Called after each entry, without the lock. */
    void log() {
        if (clients.containsKey(ErrorCode.INVALID_ACL)) {
            LOG.warn(
                    "refused a write with InvalidACL, because its entries for auth expand to more than 1 MB in one ACL or"
                            + " 8 MB in a multi. Send fewer creations at once (client {})",
                    clients.remove(ErrorCode.INVALID_ACL));
        }
        if (clients.containsKey(ErrorCode.NOT_EMPTY)) {
            LOG.warn(
                    "refused a recursive deletion with NotEmpty. It may have the client's own limit of znodes, and at most"
                            + " 10000 znodes and 16 MB of cost. Delete the subtree in parts (client {})",
                    clients.remove(ErrorCode.NOT_EMPTY));
        }
        if (clients.containsKey(ErrorCode.BAD_ARGUMENTS)) {
            LOG.warn(
                    "refused a multi with BadArguments, because it reaches more than 16 MB of stored ACLs and quotas."
                            + " Split the multi (client {})",
                    clients.remove(ErrorCode.BAD_ARGUMENTS));
        }
    }
}
