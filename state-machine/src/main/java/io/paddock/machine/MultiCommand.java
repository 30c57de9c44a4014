package io.paddock.machine;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Result;
import java.util.ArrayList;
import java.util.List;

/** Applies several commands as one transaction. Only for the apply thread. */
final class MultiCommand {

    private static final Result.Part UNDONE = new Result.Part(ErrorCode.OK, Result.None.INSTANCE);
    private static final Result.Part NOT_TRIED = new Result.Part(ErrorCode.RUNTIME_INCONSISTENCY, Result.None.INSTANCE);

    private final Overlay overlay;
    private final NodeCommands nodes;
    private final TreeDeletion trees;

    MultiCommand(Overlay overlay, NodeCommands nodes, TreeDeletion trees) {
        this.overlay = overlay;
        this.nodes = nodes;
        this.trees = trees;
    }

    ErrorCode decide(Transaction tx, Command.Multi multi) {
        List<Command> commands = multi.parts();
        List<Result.Part> parts = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            tx.meter().addListed(Cost.OPERATION);
            boolean isOver = tx.meter().isRequestOver();
            ErrorCode error = isOver ? ErrorCode.BAD_ARGUMENTS : decide(tx, commands.get(i));
            if (error != ErrorCode.OK) {
                overlay.rollBack();
                tx.forget();
                tx.answer(isOver ? failed(commands.size(), i, Cost.TOO_COSTLY) : failed(commands.size(), i, error));
                return error;
            }
            parts.add(new Result.Part(ErrorCode.OK, tx.takeResult()));
        }
        tx.answer(new Result.Parts(parts));
        return ErrorCode.OK;
    }

    /**
     * Returns the result of a multi in which the part number {@code failed} was refused. The parts before it are rolled
     * back, and the parts after it are not tried.
     */
    static Result.Parts failed(int count, int failed, ErrorCode error) {
        return failed(count, failed, new Result.Part(error, Result.None.INSTANCE));
    }

    private static Result.Parts failed(int count, int failed, Result.Part refusal) {
        List<Result.Part> parts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            if (i == failed) {
                parts.add(refusal);
            } else {
                parts.add(i < failed ? UNDONE : NOT_TRIED);
            }
        }
        return new Result.Parts(parts);
    }

    private ErrorCode decide(Transaction tx, Command part) {
        return switch (part.kind()) {
            case CREATE -> nodes.create(tx, (Command.Create) part);
            case DELETE -> nodes.delete(tx, (Command.Delete) part);
            case SET_DATA -> nodes.setData(tx, (Command.SetData) part);
            case CHECK -> nodes.check(tx, (Command.Check) part);
            case DELETE_IF_POSSIBLE -> nodes.deleteIfPossible(tx, (Command.DeleteIfPossible) part);
            case DELETE_TREE_IF_PRESENT -> trees.deleteIfPresent(tx, (Command.DeleteTreeIfPresent) part);
            case RAISE_SEQUENCE -> nodes.raiseSequence(tx, (Command.RaiseSequence) part);
            case CHECK_ABSENT -> nodes.checkAbsent(tx, (Command.CheckAbsent) part);
            case CHECK_STAT -> nodes.checkStat(tx, (Command.CheckStat) part);
            case REFUSED -> ((Command.Refused) part).error();
            case SET_ACL,
                    MULTI,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE,
                    DELETE_TREE -> ErrorCode.MARSHALLING_ERROR;
        };
    }
}
