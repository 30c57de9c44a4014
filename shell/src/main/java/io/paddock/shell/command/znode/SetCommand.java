package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.output.StatText;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Sets the data of a znode. */
public final class SetCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return DataArgument.options(Syntax.named("set", "Sets the data of a znode.")
                        .flag("also print the stat", "-s")
                        .value("version", "only if the data has this version", "-v"))
                .argument(Syntax.PATH, "the znode")
                .argument("data", "its data: text, @FILE, or - for standard input")
                .optional("version", "older spelling of -v")
                .example("set /app hello", "fails if /app does not exist")
                .example("set -v 3 /app hello", "refused if somebody changed it since version 3")
                .example("set -b /app aGVsbG8=", "data in base64")
                .example("set /app @config.json", "data from a file");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = DoubtfulPath.argument(call, 0);
        int version =
                DeprecatedVersionWord.version(call, 2, "set path data [version]", "set path data [-s] [-v version]");
        byte[] data = EmptyData.readReplacement(call, path);
        Stat stat = call.zooKeeper().setData(path, data, version);
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)).and("stat", StatText.json(stat)));
        } else if (call.has("-s")) {
            call.output().line(StatText.text(stat));
        }
    }
}
