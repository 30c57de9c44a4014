package io.paddock.server.request.wire;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.server.request.wire.ReservedRequest.Verb;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The paths that carry each {@link ReservedRequest}: those below {@value #ROOT}, and the upload of a snapshot. In
 * ZooKeeper the former do not exist, so the same request fails without side effects.
 */
public final class OperatorPaths {

    /** The parent of the paths. No client can create it or a znode below it. */
    public static final String ROOT = "/zookeeper/paddock";
    /** Deleting this path, followed by that of a znode, deletes the znode with its descendants. */
    public static final String TREE = ROOT + "/tree";

    /** Setting a number at this path, followed by that of a znode, raises the znode's sequence number. */
    public static final String SEQUENCE = ROOT + "/sequence";
    /** The maximum number of znodes in that transaction. A transaction with this many deletions delays other clients by less than a tenth of a second. */
    public static final int TREE_LIMIT = 10_000;
    /**
     * A deletion below {@link #TREE} with this version always means the subtree. With another one, it is an ordinary
     * deletion as long as data of an earlier release or of ZooKeeper has a znode at {@link #TREE}.
     */
    public static final int ALWAYS_THE_TREE = Integer.MAX_VALUE;

    private static final String PREFIX = ROOT + "/";
    private static final Command FORBIDDEN = new Command.Refused(ErrorCode.NO_AUTH);
    private static final String QUOTA_OF_ZOOKEEPER = QuotaPaths.limitsOf(ZnodePath.ZOOKEEPER);
    private static final String QUOTAS_OF_UPLOAD = ZnodePath.QUOTA + ZnodePath.UPLOAD;
    private static final String QUOTAS_OF_ROOT = ZnodePath.QUOTA + ROOT;

    private OperatorPaths() {}

    /** Returns the call that this command stands for, if its path is reserved. */
    public static Optional<Call> operationOf(Command command) {
        if (command.kind() != Command.Kind.MULTI && !pathOf(command).startsWith(ZnodePath.ZOOKEEPER)) {
            return Optional.empty();
        }
        if (isUpload(command)) {
            return Optional.of(upload(command));
        }
        if (isRemoval(command)) {
            return Optional.of(new Call.Operate(ReservedRequest.REMOVE_RESERVED, TREE, command));
        }
        return switch (command.kind()) {
            case SET_DATA -> setting((Command.SetData) command);
            case DELETE -> deletion((Command.Delete) command);
            default -> Optional.empty();
        };
    }

    /** Returns the call for reading {@code /zookeeper/paddock/NAME} or {@code /zookeeper/paddock/NAME/ARGUMENT}, or else {@code read}. */
    public static Call operationOr(Call.GetData read) {
        if (!read.path().startsWith(PREFIX)) {
            return read;
        }
        String[] parts = read.path().substring(PREFIX.length()).split("/", 2);
        return ReservedRequest.of(Verb.GET, parts[0])
                .<Call>map(request -> new Call.Operate(request, parts.length > 1 ? parts[1] : ""))
                .orElse(read);
    }

    /**
     * Returns a refusal in place of an ordinary write that would take a reserved path, or else the write. A quota on
     * the upload or the client limits could block an operator, so their paths are reserved too.
     */
    public static Command guarded(Command write) {
        String path = pathOf(write);
        if (!path.startsWith(ZnodePath.ZOOKEEPER)) {
            return write;
        }
        if (ZnodePath.isWithin(path, ZnodePath.RULES)
                || (path.equals(ZnodePath.CLIENT_LIMITS) && write.kind() != Command.Kind.SET_ACL)) {
            // Its ACL does not protect it with skipACL, or after the super user has set those of the whole tree.
            return FORBIDDEN;
        }
        boolean isReserved = ZnodePath.isWithin(path, ROOT)
                || path.equals(QUOTA_OF_ZOOKEEPER)
                || ZnodePath.isWithin(path, QUOTAS_OF_ROOT)
                || ZnodePath.isWithin(path, QUOTAS_OF_UPLOAD);
        return isUpload(write) || isRemoval(write) || (isReserved && write.kind() == Command.Kind.CREATE)
                ? FORBIDDEN
                : write;
    }

    /** Returns the command that a write at or below {@link #SEQUENCE} stands for, or else the write. */
    public static Command raisingOr(Command.SetData write) {
        if (!ZnodePath.isWithin(write.path(), SEQUENCE)) {
            return write;
        }
        String path =
                write.path().equals(SEQUENCE) ? ZnodePath.ROOT : write.path().substring(SEQUENCE.length());
        String number = argumentOf(write);
        if (!number.matches("\\d{1,10}") || Long.parseLong(number) > Integer.MAX_VALUE) {
            return new Command.Refused(ErrorCode.BAD_ARGUMENTS);
        }
        return ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER)
                ? FORBIDDEN
                : new Command.RaiseSequence(path, Integer.parseInt(number));
    }

    /** Returns whether a command changes the upload, and nothing else. */
    private static boolean isUpload(Command command) {
        if (command instanceof Command.Multi multi) {
            return !multi.parts().isEmpty() && multi.parts().stream().allMatch(OperatorPaths::isUpload);
        }
        return ZnodePath.isWithin(pathOf(command), ZnodePath.UPLOAD);
    }

    /**
     * Returns whether a command deletes a real znode at {@link #TREE}. That changes the meaning of deletions below it, so
     * only operators may.
     */
    private static boolean isRemoval(Command command) {
        if (command instanceof Command.Multi multi) {
            return multi.parts().stream().anyMatch(OperatorPaths::isRemoval)
                    && multi.parts().stream().allMatch(Command.Delete.class::isInstance);
        }
        return switch (pathOf(command)) {
            case TREE ->
                command instanceof Command.Delete
                        || command instanceof Command.DeleteIfPossible
                        || deletesTree(command);
            case ROOT -> deletesTree(command);
            default -> false;
        };
    }

    /** Returns whether a removal of old data would reach the stored access rules. */
    public static boolean deletesRules(Command removal) {
        return removal instanceof Command.Multi multi
                ? multi.parts().stream().anyMatch(OperatorPaths::deletesRules)
                : pathOf(removal).equals(ROOT) || ZnodePath.isWithin(pathOf(removal), ZnodePath.RULES);
    }

    private static boolean deletesTree(Command command) {
        return command instanceof Command.DeleteTree || command instanceof Command.DeleteTreeIfPresent;
    }

    private static Call upload(Command command) {
        Command first = command instanceof Command.Multi multi ? multi.parts().get(0) : command;
        return new Call.Operate(ReservedRequest.UPLOAD, pathOf(first), command);
    }

    /** Returns the path of the znode that a command changes, or an empty text. */
    public static String pathOf(Command command) {
        return switch (command.kind()) {
            case CREATE -> ((Command.Create) command).path();
            case DELETE -> ((Command.Delete) command).path();
            case DELETE_TREE -> ((Command.DeleteTree) command).path();
            case DELETE_IF_POSSIBLE -> ((Command.DeleteIfPossible) command).path();
            case DELETE_TREE_IF_PRESENT -> ((Command.DeleteTreeIfPresent) command).path();
            case SET_DATA -> ((Command.SetData) command).path();
            case RAISE_SEQUENCE -> ((Command.RaiseSequence) command).path();
            case SET_ACL -> ((Command.SetAcl) command).path();
            case CHECK,
                    CHECK_ABSENT,
                    CHECK_STAT,
                    MULTI,
                    REFUSED,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE -> "";
        };
    }

    /** Setting the data of {@code /zookeeper/paddock/NAME} runs an operation. */
    private static Optional<Call> setting(Command.SetData command) {
        if (!command.path().startsWith(PREFIX)) {
            return Optional.empty();
        }
        return ReservedRequest.of(Verb.SET, command.path().substring(PREFIX.length()))
                .map(request -> new Call.Operate(request, argumentOf(command)));
    }

    private static String argumentOf(Command.SetData command) {
        return command.data().isNull() ? "" : new String(command.data().array(), StandardCharsets.UTF_8).strip();
    }

    /**
     * Deleting {@code /zookeeper/paddock/tree/PATH} deletes the subtree {@code /PATH}. The version is the maximum
     * number of znodes.
     */
    private static Optional<Call> deletion(Command.Delete command) {
        if (!command.path().startsWith(TREE + "/")) {
            return Optional.empty();
        }
        int limit = command.version() < 0 ? TREE_LIMIT : Math.min(TREE_LIMIT, command.version());
        Command tree = new Command.DeleteTree(command.path().substring(TREE.length()), limit);
        if (isUpload(tree) || isRemoval(tree)) {
            return operationOf(tree);
        }
        return Optional.of(
                command.version() == ALWAYS_THE_TREE
                        ? new Call.Write(guarded(tree))
                        : new Call.Operate(ReservedRequest.DELETE_TREE, command.path(), guarded(tree)));
    }
}
