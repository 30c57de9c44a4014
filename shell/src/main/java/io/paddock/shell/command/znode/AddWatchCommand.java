package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.session.ShellWatchKind;
import java.util.Arrays;
import java.util.Locale;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;

/** Sets a persistent watch. */
public final class AddWatchCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("addWatch", "Sets a persistent watch.")
                .value(
                        "mode",
                        "one of " + Arrays.toString(AddWatchMode.values()) + ", by default "
                                + AddWatchMode.PERSISTENT_RECURSIVE,
                        "-m")
                .argument(Syntax.PATH, "the znode")
                .choices(
                        "mode",
                        Arrays.stream(AddWatchMode.values()).map(Enum::name).toList())
                .example("addWatch /app", "report every change in the subtree")
                .example("addWatch -m PERSISTENT /app", "only this znode and its list of children");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        AddWatchMode mode = mode(call);
        call.zooKeeper().addWatch(path, mode);
        call.session()
                .watching(
                        path,
                        mode == AddWatchMode.PERSISTENT
                                ? ShellWatchKind.PERSISTENT
                                : ShellWatchKind.PERSISTENT_RECURSIVE);
    }

    private static AddWatchMode mode(Invocation call) {
        String name = call.value("-m").orElse(AddWatchMode.PERSISTENT_RECURSIVE.name());
        try {
            return AddWatchMode.valueOf(name.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw call.usage("Unknown mode '" + name + "'");
        }
    }
}
