package io.paddock.server.request.apply;

import io.paddock.command.Command;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.metrics.Namespaces;
import io.paddock.server.request.wire.OperatorPaths;

/** Counts applied requests by namespace. Every write passes here, so the loops use no iterators. */
record NamespaceWrites(Namespaces namespaces) {
    /** Counts the changes of a successful request. */
    void countChanges(Command command, Outcome outcome) {
        countData(command, outcome.result());
        for (int i = 0; i < outcome.changes().size(); i++) {
            Change change = outcome.changes().get(i);
            if (change.kind() == Change.Kind.DELETED) {
                namespaces.written(change.path(), 0);
            }
        }
    }

    private void countData(Command command, Result result) {
        if (command instanceof Command.SetData set) {
            namespaces.written(set.path(), set.data().length());
        } else if (command instanceof Command.Create create && result instanceof Result.Created created) {
            namespaces.written(created.path(), create.data().length());
        } else if (command instanceof Command.Multi multi && result instanceof Result.Parts results) {
            for (int i = 0; i < results.parts().size(); i++) {
                countData(multi.parts().get(i), results.parts().get(i).result());
            }
        }
    }

    /** Counts a request that a quota has rejected. A rejection for lack of disk space has no path, and does not count. */
    void countQuotaError(Command command, Result result) {
        if (command instanceof Command.Multi multi && result instanceof Result.Parts results) {
            for (int i = 0; i < results.parts().size(); i++) {
                if (results.parts().get(i).error() == ErrorCode.QUOTA_EXCEEDED) {
                    namespaces.quotaExceeded(OperatorPaths.pathOf(multi.parts().get(i)));
                }
            }
        } else {
            namespaces.quotaExceeded(OperatorPaths.pathOf(command));
        }
    }
}
