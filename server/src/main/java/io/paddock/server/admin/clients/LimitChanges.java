package io.paddock.server.admin.clients;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.OwnWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sets and removes limits for operators. Thread-safe; waits for the log.
 *
 * @param loader the thread of the {@link LimitLoader}
 */
public record LimitChanges(PublishedState state, OwnWrites writes, Executor loader) {

    private static final int WAIT_TIMEOUT_S = 10;

    /** An attempt fails only if an operator at another server has succeeded. */
    private static final int ATTEMPTS_MAX = 20;

    /** Adds a limit, or replaces that of the same client. {@code docs/internals/formats.md#reserved-paths} lists the errors. */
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
        if (stored.isPathTaken() && !state.znode(ZnodePath.RULES).exists()) {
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
        ErrorCode error = writes.write(command, List.of());
        if (error == ErrorCode.NODE_EXISTS || error == ErrorCode.NO_NODE) {
            return ErrorCode.BAD_VERSION;
        }
        // The change has queued its loading by now, so this server enforces it before the operator gets the reply.
        return CompletableFuture.completedFuture(error)
                .thenApplyAsync(ended -> ended, loader)
                .exceptionally(stopping -> ErrorCode.OPERATION_TIMEOUT)
                .completeOnTimeout(ErrorCode.OPERATION_TIMEOUT, WAIT_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }
}
