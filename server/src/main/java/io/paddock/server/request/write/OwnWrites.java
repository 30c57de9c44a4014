package io.paddock.server.request.write;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.session.Owner;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sends writes as this server's own, so that neither ACLs nor a nearly full disk reject them. Thread-safe; waits for the log.
 *
 * @param self this server, with connection 0
 */
public record OwnWrites(WriteBatcher batcher, Owner self) {
    private static final Identity ALL_PERMISSIONS = new Identity(AclScheme.SUPER, "server");
    private static final int WAIT_TIMEOUT_S = 10;

    /**
     * Returns the error of a write, or OperationTimeout if its outcome is unknown.
     *
     * @param author the identities that the past shows for it
     */
    public ErrorCode write(Command command, List<Identity> author) {
        CompletableFuture<ErrorCode> ended = new CompletableFuture<>();
        ServerRequester requester = new ServerRequester(self, outcome -> ended.complete(errorOf(command, outcome)));
        List<Identity> identities =
                Stream.concat(author.stream(), Stream.of(ALL_PERMISSIONS)).toList();
        batcher.add(new PendingRequest(requester, 0, OpCode.UNKNOWN, new Call.Write(command), identities, 0));
        batcher.move();
        return ended.completeOnTimeout(ErrorCode.OPERATION_TIMEOUT, WAIT_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    /** Waits until this server has applied all earlier writes, and has put their access rules into force. */
    public ErrorCode catchUp() {
        return write(new Command.Sync(), List.of());
    }

    /** A multi has no parts if this server has installed a snapshot past it. */
    private static ErrorCode errorOf(Command command, Outcome outcome) {
        boolean isSkipped = command instanceof Command.Multi
                && outcome.error() == ErrorCode.OK
                && !(outcome.result() instanceof Result.Parts);
        return isSkipped ? ErrorCode.OPERATION_TIMEOUT : outcome.error();
    }
}
