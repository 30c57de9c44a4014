package io.paddock.server.admin.clients;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sets and removes limits for operators. The server sends the write as its own, so that neither ACLs nor a nearly full
 * disk reject it. Thread-safe; waits for the log.
 *
 * @param self this server, as the requester of its own writes
 * @param loader the thread of the {@link LimitLoader}
 */
public record LimitChanges(PublishedState state, WriteBatcher batcher, Owner self, Executor loader) {
    private static final List<Identity> ALL_PERMISSIONS = List.of(new Identity(AclScheme.SUPER, "limits"));
    private static final int WAIT_TIMEOUT_S = 10;

    /** An attempt fails only if an operator at another server has succeeded. */
    private static final int ATTEMPTS_MAX = 20;

    /** Adds a limit, or replaces that of the same client. {@code docs/reference/reserved-paths.md} lists the errors. */
    public ErrorCode set(String argument, Sender sender) {
        Optional<ClientLimit> requested = ClientLimit.requested(argument, System.currentTimeMillis());
        if (requested.isEmpty()) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ClientLimit limit = requested.get();
        if (limit.isBlock() && !sender.isNamed() && limit.client().matches(sender.identities())) {
            return ErrorCode.INVALID_ACL;
        }
        return untilSettled(stored -> add(stored, limit));
    }

    private ErrorCode add(StoredLimits stored, ClientLimit limit) {
        if (stored.isPathTaken()) {
            return ErrorCode.NODE_EXISTS;
        }
        List<ClientLimit> limits = new ArrayList<>(others(stored, limit.client()));
        limits.add(limit);
        return limits.size() > ClientLimit.COUNT_MAX ? ErrorCode.QUOTA_EXCEEDED : write(stored.replacedBy(limits));
    }

    /** Removes the limit of a client, also if it has expired. */
    public ErrorCode remove(String argument) {
        return ClientName.parse(argument)
                .map(client -> untilSettled(stored -> drop(stored, client)))
                .orElse(ErrorCode.BAD_ARGUMENTS);
    }

    private ErrorCode drop(StoredLimits stored, ClientName client) {
        boolean exists = stored.all().stream().anyMatch(limit -> limit.client().equals(client));
        return exists ? write(stored.replacedBy(others(stored, client))) : ErrorCode.NO_NODE;
    }

    private static List<ClientLimit> others(StoredLimits stored, ClientName client) {
        return stored.inForce(System.currentTimeMillis()).stream()
                .filter(limit -> !limit.client().equals(client))
                .toList();
    }

    private ErrorCode untilSettled(Function<StoredLimits, ErrorCode> change) {
        ErrorCode error = ErrorCode.BAD_VERSION;
        for (int attempt = 0; attempt < ATTEMPTS_MAX && error == ErrorCode.BAD_VERSION; attempt++) {
            error = change.apply(StoredLimits.read(state));
        }
        return error;
    }

    private ErrorCode write(Command command) {
        CompletableFuture<ErrorCode> ended = new CompletableFuture<>();
        // The change has queued its loading by then, so this server enforces it before the operator gets the reply.
        CompletableFuture<ErrorCode> loaded =
                ended.thenApplyAsync(error -> error, loader).exceptionally(stopping -> ErrorCode.OPERATION_TIMEOUT);
        ServerRequester requester = new ServerRequester(self, outcome -> ended.complete(errorOf(outcome)));
        batcher.add(new PendingRequest(requester, 0, OpCode.UNKNOWN, new Call.Write(command), ALL_PERMISSIONS, 0));
        batcher.move();
        return loaded.completeOnTimeout(ErrorCode.OPERATION_TIMEOUT, WAIT_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    private static ErrorCode errorOf(Outcome outcome) {
        return switch (outcome.error()) {
            case NODE_EXISTS, NO_NODE -> ErrorCode.BAD_VERSION;
            // The outcome has no parts if this server has installed a snapshot past the write.
            case OK -> outcome.result() instanceof Result.Parts ? ErrorCode.OK : ErrorCode.OPERATION_TIMEOUT;
            default -> outcome.error();
        };
    }
}
