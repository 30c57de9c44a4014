package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.Parents;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Creates a znode, or sets its data if it exists. */
public final class PutCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return DataArgument.options(
                        Syntax.named("put", "Sets the data of a znode. Creates the znode if it does not exist.")
                                .flag("create missing parents", "-p"))
                .argument(Syntax.PATH, "the znode")
                .argument("data", "its data: text, @FILE, or - for standard input")
                .example("put /app/version 7", "whether or not it exists")
                .example("put -p /app/config @config.json", "data from a file, with the parents");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = DoubtfulPath.argument(call, 0);
        byte[] data = EmptyData.readReplacement(call, path);
        ZooKeeper zooKeeper = call.zooKeeper();
        Stat stat = new Stat();
        boolean isCreated = false;
        boolean isDone = false;
        while (!isDone) {
            try {
                stat = zooKeeper.setData(path, data, -1);
                isDone = true;
            } catch (KeeperException.NoNodeException notThere) {
                isCreated = create(call, path, data);
                isDone = isCreated;
            }
        }
        if (call.output().isJson()) {
            if (isCreated) {
                stat = Objects.requireNonNullElse(zooKeeper.exists(path, false), stat);
            }
            call.output()
                    .json(Json.object("path", Json.string(path))
                            .and("created", Json.bool(isCreated))
                            .and("stat", StatText.json(stat)));
        } else if (isCreated) {
            call.output().line("Created " + path);
        }
    }

    /** Returns false if another client has created the znode in the meantime, so that its data must be set. */
    private static boolean create(Invocation call, String path, byte[] data)
            throws KeeperException, InterruptedException {
        if (call.has("-p")) {
            Parents.create(call.zooKeeper(), path, ZooDefs.Ids.OPEN_ACL_UNSAFE);
        }
        try {
            call.zooKeeper().create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return true;
        } catch (KeeperException.NodeExistsException quicker) {
            return false;
        }
    }
}
