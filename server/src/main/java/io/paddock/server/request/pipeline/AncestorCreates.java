package io.paddock.server.request.pipeline;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.wire.Call;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers a create of a znode that the access rules let a client meet, but not create. A check takes its place in the
 * log, so the answer has the order of a write, and nothing can be created. It is that of the create if the znode exists,
 * and NoAuth otherwise.
 */
public final class AncestorCreates {
    private static final int ANY_VERSION = -1;

    /** A znode would need two billion changes to reach it. */
    private static final int NO_VERSION = Integer.MIN_VALUE;

    private AncestorCreates() {}

    /** Returns the part that replaces a create in a multi. It succeeds only where the create would change nothing. */
    public static Command standIn(Command.Create create) {
        return new Command.Check(
                create.path(), create.form() == Command.CreateForm.IF_ABSENT ? ANY_VERSION : NO_VERSION);
    }

    /** Returns the call that replaces a single create. */
    public static Call alone(Command.Create create) {
        return new Call.Write(new Command.Multi(List.of(standIn(create))), create);
    }

    /** Returns the outcome of the command that the client has asked for. */
    static Outcome outcomeOfAsked(Call.Write write, Outcome outcome) {
        if (!(outcome.result() instanceof Result.Parts results && write.command() instanceof Command.Multi sent)) {
            return outcome;
        }
        List<Command> asked = write.asked() instanceof Command.Multi multi ? multi.parts() : List.of(write.asked());
        List<Result.Part> parts = new ArrayList<>(results.parts());
        ErrorCode error = outcome.error();
        for (int i = 0; i < parts.size(); i++) {
            if (asked.get(i) instanceof Command.Create && sent.parts().get(i) instanceof Command.Check) {
                ErrorCode ofCheck = parts.get(i).error();
                ErrorCode ofCreate = errorOfCreate(ofCheck);
                error = ofCreate == ofCheck ? error : ofCreate;
                parts.set(i, new Result.Part(ofCreate, Result.Unchanged.INSTANCE));
            }
        }
        Result alone = error == ErrorCode.OK ? Result.Unchanged.INSTANCE : Result.None.INSTANCE;
        Result result = write.asked() instanceof Command.Multi ? new Result.Parts(parts) : alone;
        return new Outcome(outcome.zxid(), error, result, outcome.changes(), outcome.closed());
    }

    private static ErrorCode errorOfCreate(ErrorCode ofCheck) {
        return switch (ofCheck) {
            case BAD_VERSION -> ErrorCode.NODE_EXISTS;
            case NO_NODE -> ErrorCode.NO_AUTH;
            default -> ofCheck;
        };
    }
}
