package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import org.apache.zookeeper.KeeperException;

/** Deletes a znode without children. */
public final class DeleteCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("delete", "Deletes a znode without children.")
                .value("version", "only if the data has this version", "-v")
                .argument(Syntax.PATH, "the znode")
                .optional("version", "older spelling of -v")
                .example("delete /app/old", "fails if it has children")
                .example("delete -v 3 /app/old", "refused if somebody changed it since version 3");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = DoubtfulPath.argument(call, 0);
        int version = DeprecatedVersionWord.version(call, 1, "delete path [version]", "delete [-v version] path");
        call.zooKeeper().delete(path, version);
        if (call.output().isJson()) {
            call.output().json(Json.object("deleted", Json.string(path)));
        }
    }
}
