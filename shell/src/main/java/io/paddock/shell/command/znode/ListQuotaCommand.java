package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;

/** Prints a quota and its usage. */
public final class ListQuotaCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("listquota", "Prints the quota and the usage of a znode.")
                .argument(Syntax.PATH, "the znode")
                .example("listquota /app", "prints -1 for a limit that is not set");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.path(0);
        QuotaZnodes quota = new QuotaZnodes(call.zooKeeper(), path);
        if (!call.output().isJson()) {
            call.output().remark("absolute path is " + Quotas.limitPath(path));
        }
        if (!quota.hasLimits()) {
            throw ShellFailure.refused("quota for " + path + " does not exist.");
        }
        StatsTrack limits = quota.limits();
        StatsTrack usage = quota.usage();
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("path", Json.string(path))
                            .and("limits", QuotaZnodes.json(limits))
                            .and("usage", QuotaZnodes.json(usage)));
            return;
        }
        call.output().line("Output quota for " + path + " " + limits);
        call.output().line("Output stat for " + path + " " + usage);
    }
}
