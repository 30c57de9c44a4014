package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import org.apache.zookeeper.KeeperException;

/** Prints the number of descendants. */
public final class GetAllChildrenNumberCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("getAllChildrenNumber", "Prints the number of descendants of a znode.")
                .argument(Syntax.PATH, "the znode")
                .example("getAllChildrenNumber /app", "counts all levels below /app");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        int count = call.zooKeeper().getAllChildrenNumber(path);
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("count", Json.number(count)));
        } else {
            call.output().line(Integer.toString(count));
        }
    }
}
