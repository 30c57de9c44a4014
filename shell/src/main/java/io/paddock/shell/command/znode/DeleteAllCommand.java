package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.ServerExtension;
import java.util.Collection;
import org.apache.zookeeper.KeeperException;

/** Deletes a subtree. {@code rmr} is the deprecated name. */
public final class DeleteAllCommand implements ShellCommand {
    private static final int BATCH = 1_000;
    private static final int ANY_VERSION = -1;

    private final String name;

    public DeleteAllCommand(String name) {
        this.name = name;
    }

    @Override
    public Syntax syntax() {
        String summary = name.equals("rmr")
                ? "Deletes a subtree. The old name of 'deleteall'."
                : "Deletes a znode and its descendants.";
        return Syntax.named(name, summary)
                .value(
                        "batch size",
                        "how many znodes one transaction deletes (default: " + BATCH + ", or all with Paddock)",
                        "-b")
                .argument(Syntax.PATH, "the znode")
                .example(name + " /app/old", "the whole subtree");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = DoubtfulPath.argument(call, 0);
        int batch = call.intValue("-b", BATCH);
        if (path.equals("/")) {
            throw ShellFailure.refused("The root cannot be removed; remove the znodes under it");
        }
        if (batch < 1) {
            throw call.usage("The batch size must be above 0 but is " + batch);
        }
        // A given size asks for transactions of that size.
        if (call.has("-b") || ServerExtension.deleteTree(call.zooKeeper(), path).isEmpty()) {
            delete(call, path, batch);
        }
        if (call.output().isJson()) {
            call.output().json(Json.object("deleted", Json.string(path)));
        }
    }

    private static void delete(Invocation call, String path, int batch) throws KeeperException, InterruptedException {
        Collection<FetchedZnode> znodes =
                Subtree.read(call, call.zooKeeper(), path, Detail.STAT).values();
        new SubtreeRemoval(call)
                .write(
                        call.zooKeeper(),
                        SubtreeRemoval.removing(znodes, znode -> ANY_VERSION),
                        new Batches.Limit(Batches.BYTES_MAX, batch),
                        "Removed");
    }
}
