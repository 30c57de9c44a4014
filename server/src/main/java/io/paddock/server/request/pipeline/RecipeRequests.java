package io.paddock.server.request.pipeline;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.CreateMode;

/**
 * Recognises the requests that recipes send in the background: a cache's watches, and the ephemerals of a lock, a latch or a
 * registration, with their containers. A recipe repeats them after a reconnection. After an error that ZooKeeper does not
 * send, it stops for good, and no application learns of that.
 */
final class RecipeRequests {
    /**
     * Replaces such a write, and its connection ends after the reply. kazoo stops its client at ThrottledOp and QuotaExceeded.
     * Without any reply, Curator 5.9.0 retries a protected create, and then returns null as if it had succeeded.
     */
    static final Call REJECTED = new Call.Write(new Command.Refused(ErrorCode.SYSTEM_ERROR));

    private RecipeRequests() {}

    static boolean isOne(Call call) {
        if (call instanceof Call.Write write && write.command() instanceof Command.Create create) {
            return create.form() == Command.CreateForm.CONTAINER
                    || (CreateMode.isKnown(create.flags())
                            && CreateMode.ofFlags(create.flags()).isEphemeral());
        }
        return call instanceof Call.AddWatch
                || (call instanceof Call.Exists exists && exists.watch())
                || (call instanceof Call.GetData data && data.watch())
                || (call instanceof Call.GetChildren children && children.watch());
    }
}
