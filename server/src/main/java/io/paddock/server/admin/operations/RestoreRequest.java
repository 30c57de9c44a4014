package io.paddock.server.admin.operations;

import io.paddock.command.ClusterMetadata;
import io.paddock.machine.CoordinationMachine;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.store.Position;
import java.util.function.Supplier;

/** Lets operators replace the whole tree by a snapshot that they have uploaded into it. */
public final class RestoreRequest {

    private final Supplier<CoordinationMachine> machine;
    private final RestoreCoordinator coordinator;
    private final Supplier<String> refusal;
    private final Upload uploads;

    /** @param refusal returns why this server has refused the last log entry with a restore */
    public RestoreRequest(
            Supplier<CoordinationMachine> machine,
            RestoreCoordinator coordinator,
            Supplier<String> refusal,
            Upload uploads) {
        this.uploads = uploads;
        this.machine = machine;
        this.coordinator = coordinator;
        this.refusal = refusal;
    }

    /**
     * Requests to restore an upload, and does not wait for the outcome. A change of the leader, or the end of this server, may lose the request.
     * Repeating it is harmless, because every upload is restored once.
     *
     * @param upload the number of the upload
     */
    public ErrorCode begin(String upload, Sender sender) {
        long number = upload.matches("\\d{1,19}") ? Long.parseUnsignedLong(upload) : -1;
        if (number < 0) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (number == machine.get().metadata().lastRestore().upload()) {
            return ErrorCode.OK;
        }
        if (!uploads.has(number)) {
            // The restore may have replaced the tree just now.
            return number == machine.get().metadata().lastRestore().upload() ? ErrorCode.OK : ErrorCode.NO_NODE;
        }
        if (!uploads.isOpenTo(sender)) {
            return ErrorCode.NO_AUTH;
        }
        coordinator.begin(number, sender);
        return ErrorCode.OK;
    }

    /** Describes the outcome of the last restore, also to a client that the restored ACLs make no operator. */
    public Answer describeLast() {
        return Answer.of(lastOutcome());
    }

    private String lastOutcome() {
        ClusterMetadata.RestoreOutcome last = machine.get().metadata().lastRestore();
        return "last.upload=" + last.upload() + "\nlast.restored=" + last.isRestored() + "\n";
    }

    /** Describes the current state, and the outcome of the last restore. */
    public Answer describe(String argument) {
        if (!argument.isEmpty()) {
            return Answer.of(ErrorCode.NO_NODE);
        }
        Position position = machine.get().position();
        return Answer.of("zxid=" + position.zxid()
                + "\ntime=" + position.timeMs()
                + "\nznodes=" + position.znodes()
                + "\nbytes=" + position.dataBytes()
                + "\n" + lastOutcome()
                + "last.refusal=" + lastRefusal() + "\n");
    }

    private String lastRefusal() {
        ClusterMetadata.RestoreOutcome last = machine.get().metadata().lastRestore();
        return last.isRestored() ? "" : coordinator.refusalOf(last.upload()).orElseGet(refusal);
    }
}
