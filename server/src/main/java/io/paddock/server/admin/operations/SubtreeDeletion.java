package io.paddock.server.admin.operations;

import io.paddock.command.Command;
import io.paddock.server.request.pipeline.OperatorActions.Next;
import io.paddock.server.request.pipeline.OperatorActions.Write;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.tree.Znode;
import java.util.function.Function;

/**
 * Decides what the deletion of {@code /zookeeper/paddock/tree/PATH} means. Data of an earlier release or of ZooKeeper may
 * contain such znodes. Until an operator has removed them, a client means one of those, also when it repeats its request.
 *
 * @param znodes returns the znode at a path; may wait for the disk
 */
public record SubtreeDeletion(Function<String, Znode> znodes) implements Operations.Handler {

    private static final int ANY_VERSION = -1;

    @Override
    public Next run(Call.Operate wanted, Sender sender) {
        String path = wanted.argument();
        boolean isZnode = znodes.apply(OperatorPaths.TREE).exists();
        return new Write(isZnode ? new Command.Delete(path, ANY_VERSION) : wanted.write(), sender.identities());
    }
}
