package io.paddock.server.operations;

import io.paddock.command.RestoreBatch;
import io.paddock.machine.CoordinationMachine;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.store.Position;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lets operators replace the whole tree by a snapshot that they have uploaded into it. */
public final class RestoreRequest {

    private final Supplier<CoordinationMachine> machine;
    private final Predicate<byte[]> proposer;
    private final Supplier<String> refusal;
    private final Upload uploads;

    /**
     * @param proposer takes a batch for the log, wherever the leader is; false if it could not
     * @param refusal returns why this server has refused the last snapshot
     */
    public RestoreRequest(
            Supplier<CoordinationMachine> machine,
            Predicate<byte[]> proposer,
            Supplier<String> refusal,
            Upload uploads) {
        this.uploads = uploads;
        this.machine = machine;
        this.proposer = proposer;
        this.refusal = refusal;
    }

    /**
     * Requests to restore an upload, and does not wait for the outcome. A change of the leader may lose the request.
     * Repeating it is harmless, because every upload is restored once.
     *
     * @param upload the number of the upload
     */
    public ErrorCode begin(String upload, Sender sender) {
        if (!upload.matches("\\d{1,18}")) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (machine.get().format() < RestoreBatch.FORMAT) {
            return ErrorCode.UNIMPLEMENTED;
        }
        long number = Long.parseLong(upload);
        if (number <= machine.get().lastRestore().upload()) {
            return ErrorCode.OK;
        }
        // The state keeps the number of each attempt. A number of no upload would block all uploads with lower ones.
        if (!uploads.has(number)) {
            // The restore may have replaced the tree just now.
            return number <= machine.get().lastRestore().upload() ? ErrorCode.OK : ErrorCode.NO_NODE;
        }
        if (!uploads.isOpenTo(sender)) {
            return ErrorCode.NO_AUTH;
        }
        return proposer.test(RestoreBatch.of(number)) ? ErrorCode.OK : ErrorCode.OPERATION_TIMEOUT;
    }

    /** Describes the outcome of the last restore, also to a client that the restored ACLs make no operator. */
    public Answer describeLast() {
        return Answer.of(lastOutcome());
    }

    private String lastOutcome() {
        RestoreBatch.Outcome last = machine.get().lastRestore();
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
                + "last.refusal=" + refusal.get() + "\n");
    }
}
