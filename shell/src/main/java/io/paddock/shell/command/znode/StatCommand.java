package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.ShellWatchKind;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Prints the stat of a znode. */
public final class StatCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("stat", "Prints the stat of a znode.")
                .flag("leave a watch for the next change, or for its creation", "-w")
                .argument(Syntax.PATH, "the znode")
                .optional("watch", "older spelling of -w")
                .example("stat /app", "prints its versions, times and sizes")
                .example("stat -w /app", "and report when it changes");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        boolean isWatching = DeprecatedWatchWord.isGiven(call, "[-w]") || call.has("-w");
        Stat stat = call.zooKeeper().exists(path, isWatching);
        if (isWatching) {
            call.session().watching(path, ShellWatchKind.EXISTS);
        }
        if (stat == null) {
            throw KeeperException.create(KeeperException.Code.NONODE, path);
        }
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("stat", StatText.json(stat)));
        } else {
            call.output().line(StatText.text(stat));
        }
    }
}
