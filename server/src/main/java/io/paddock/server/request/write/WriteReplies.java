package io.paddock.server.request.write;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.wire.BodyWriter;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.wire.ReplyWriter;
import java.util.List;

/** Encodes the replies to writes. */
public final class WriteReplies {

    private WriteReplies() {}

    /**
     * Returns the reply to {@code write}. The reply to a failed multi has no error in its header, because its parts
     * contain the errors (ZooKeeper 3.9.5).
     */
    public static Outbox.Frame frame(PendingRequest write, Outcome outcome) {
        ErrorCode error = outcome.result().kind() == Result.Kind.PARTS ? ErrorCode.OK : outcome.error();
        return ReplyWriter.reply(write.xid(), outcome.zxid(), error, new Body(write, outcome));
    }

    private record Body(PendingRequest write, Outcome outcome) implements ReplyWriter.Body {
        @Override
        public void writeTo(BodyWriter out) {
            WriteReplies.write(write, outcome, out);
        }
    }

    private static void write(PendingRequest write, Outcome outcome, BodyWriter body) {
        Result result = outcome.result();
        switch (result.kind()) {
            case NONE -> {
                if (write.call() instanceof Call.Sync sync) {
                    body.data(sync.path());
                }
            }
            case UNCHANGED -> unchanged(((Call.Write) write.call()).command(), body);
            case CREATED -> created((Result.Created) result, write.opCode(), body);
            case STAT -> body.stat(((Result.Stated) result).stat());
            case PARTS -> parts(write, outcome.error(), ((Result.Parts) result).parts(), body);
            case DATA -> {
                Result.Data data = (Result.Data) result;
                body.data(data.data());
                body.stat(data.stat());
            }
            case SESSION -> throw new IllegalStateException("a session is not a valid reply to " + write);
        }
    }

    private static void created(Result.Created created, OpCode code, BodyWriter body) {
        body.text(created.path());
        if (code != OpCode.CREATE && code != OpCode.CREATE_IF_NOT_EXISTS) {
            body.stat(created.stat());
        }
    }

    /** The reply is the same as after a change. */
    private static void unchanged(Command command, BodyWriter body) {
        if (command instanceof Command.Create create) {
            body.text(create.path());
        }
    }

    private static void parts(PendingRequest write, ErrorCode error, List<Result.Part> parts, BodyWriter body) {
        List<Command> commands = ((Command.Multi) ((Call.Write) write.call()).command()).parts();
        for (int i = 0; i < parts.size(); i++) {
            if (error == ErrorCode.OK) {
                part(commands.get(i), parts.get(i).result(), body);
            } else {
                body.failedPart(parts.get(i).error());
            }
        }
        body.endOfParts();
    }

    /** A successful part. Containers and TTL znodes reply like create2 (ZooKeeper 3.9.5). */
    private static void part(Command command, Result result, BodyWriter body) {
        OpCode type = typeOf(command);
        body.part(type.number(), ErrorCode.OK);
        switch (result.kind()) {
            case UNCHANGED -> unchanged(command, body);
            case CREATED -> created((Result.Created) result, type, body);
            case STAT -> body.stat(((Result.Stated) result).stat());
            case NONE, PARTS, SESSION, DATA -> {}
        }
    }

    private static OpCode typeOf(Command command) {
        return switch (command.kind()) {
            case CREATE ->
                switch (((Command.Create) command).form()) {
                    case CREATE -> OpCode.CREATE;
                    case CREATE2, CONTAINER, TTL -> OpCode.CREATE2;
                    case IF_ABSENT -> OpCode.CREATE_IF_NOT_EXISTS;
                };
            case DELETE -> OpCode.DELETE;
            case SET_DATA, RAISE_SEQUENCE -> OpCode.SET_DATA;
            case CHECK -> OpCode.CHECK;
            case DELETE_IF_POSSIBLE -> OpCode.TRY_REMOVE;
            case DELETE_TREE_IF_PRESENT -> OpCode.REMOVE_RECURSIVE;
            case CHECK_ABSENT -> OpCode.CHECK_NOT_EXISTS;
            case CHECK_STAT -> OpCode.CHECK_STAT;
            case SET_ACL,
                    MULTI,
                    REFUSED,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE,
                    DELETE_TREE -> throw new IllegalStateException("unexpected " + command.kind() + " in a multi");
        };
    }
}
