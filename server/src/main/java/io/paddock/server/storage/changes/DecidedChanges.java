package io.paddock.server.storage.changes;

import io.paddock.acl.Acl;
import io.paddock.acl.AclFixup;
import io.paddock.command.Command;
import io.paddock.machine.Decision;
import io.paddock.machine.Decision.DecidedBatch;
import io.paddock.machine.Decision.Step;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.path.ZnodePath;
import io.paddock.server.storage.changes.TreeChange.Kind;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Finds the changes of znodes in the decision on a log entry. All servers find the same ones. */
final class DecidedChanges {

    private DecidedChanges() {}

    /** The new stat and data of a znode. */
    private record Written(ZnodeStat stat, Bytes data) {}

    /**
     * Returns the changes of an entry in their order. It leaves out the stored access rules, as listings do: they have
     * the hashes of passwords, and their ACL does not protect them with {@code skipACL}.
     *
     * @param timeMs the time in the log after the entry
     */
    static List<TreeChange> of(Decision decision, long timeMs) {
        // Without streams, because every write passes here.
        List<TreeChange> found = new ArrayList<>();
        for (DecidedBatch batch : decision.batches()) {
            for (Step step : batch.steps()) {
                if (step.outcome().error() == ErrorCode.OK) {
                    add(step, timeMs, found);
                }
            }
        }
        found.removeIf(change -> ZnodePath.isWithin(change.path(), ZnodePath.RULES));
        return found;
    }

    private static void add(Step step, long timeMs, List<TreeChange> found) {
        Outcome outcome = step.outcome();
        Command command = step.request().command();
        if (command instanceof Command.SetAcl set) {
            Acl acl = AclFixup.fixUp(set.acl(), step.request().identities());
            int version = ((Result.Stated) outcome.result()).stat().version();
            Cursor at = Cursor.after(outcome.zxid());
            found.add(new TreeChange(Kind.ACL_CHANGED, at, set.path(), acl, timeMs, version, 0, Bytes.NULL));
            return;
        }
        int count = 0;
        for (Change change : outcome.changes()) {
            count += isOfZnode(change) ? 1 : 0;
        }
        if (count == 0) {
            return;
        }
        Iterator<Written> written = written(command, outcome.result()).iterator();
        int number = 0;
        for (Change change : outcome.changes()) {
            if (isOfZnode(change)) {
                number++;
                Cursor at = count == 1 ? Cursor.after(outcome.zxid()) : new Cursor(outcome.zxid(), number);
                found.add(treeChange(change, at, timeMs, written));
            }
        }
    }

    /** A change of the set of children is the creation or deletion of a child. */
    private static boolean isOfZnode(Change change) {
        return change.kind() != Change.Kind.CHILDREN_CHANGED;
    }

    private static TreeChange treeChange(Change change, Cursor at, long timeMs, Iterator<Written> written) {
        if (change.kind() == Change.Kind.DELETED) {
            return new TreeChange(Kind.DELETED, at, change.path(), change.readers(), timeMs, 0, 0, Bytes.NULL);
        }
        Written next = written.next();
        boolean isNew = change.kind() == Change.Kind.CREATED;
        return new TreeChange(
                isNew ? Kind.CREATED : Kind.CHANGED,
                at,
                change.path(),
                change.readers(),
                timeMs,
                next.stat().version(),
                isNew ? next.stat().ephemeralOwner() : 0,
                next.data());
    }

    /** Returns what a command has written, one element for each creation and each change of data. */
    private static List<Written> written(Command command, Result result) {
        return switch (command.kind()) {
            case CREATE ->
                result instanceof Result.Created created
                        ? List.of(new Written(created.stat(), ((Command.Create) command).data()))
                        : List.of();
            case SET_DATA -> List.of(new Written(((Result.Stated) result).stat(), ((Command.SetData) command).data()));
            case SET_ENSEMBLE -> List.of(new Written(((Result.Data) result).stat(), ((Result.Data) result).data()));
            case MULTI -> {
                List<Command> parts = ((Command.Multi) command).parts();
                List<Result.Part> results = ((Result.Parts) result).parts();
                List<Written> written = new ArrayList<>(parts.size());
                for (int i = 0; i < parts.size(); i++) {
                    written.addAll(written(parts.get(i), results.get(i).result()));
                }
                yield written;
            }
            case DELETE,
                    SET_ACL,
                    CHECK,
                    REFUSED,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    DELETE_TREE,
                    DELETE_IF_POSSIBLE,
                    DELETE_TREE_IF_PRESENT,
                    CHECK_ABSENT,
                    CHECK_STAT,
                    RAISE_SEQUENCE -> List.of();
        };
    }
}
