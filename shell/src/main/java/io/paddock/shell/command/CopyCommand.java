package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Json;
import io.paddock.shell.tree.Batches;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;

/**
 * Copies ({@code cp}) or moves ({@code mv}) znodes, on the same servers or between servers.
 *
 * <p>A move on the same servers uses a single transaction if it fits. A larger one first creates all copies, and then
 * deletes the originals that have not changed.
 */
final class CopyCommand implements ShellCommand {
    private final String name;

    CopyCommand(String name) {
        this.name = name;
    }

    @Override
    public Syntax syntax() {
        String does = isMove() ? "Moves" : "Copies";
        Syntax syntax = Syntax.named(name, does + " a znode or a subtree, also to or from other servers.")
                .flag("replace the data of existing znodes", "-f")
                .flag("create missing parents of the target", "-p")
                .flag("give the new znodes an open ACL instead of the original one", "--open")
                .value("hosts", "the target is on these servers", "--to")
                .argument(Syntax.PATH + " from", "the znode: a path, or HOST:PORT/path")
                .argument(Syntax.PATH + " to", "the new path; with a trailing slash, the new parent");
        return (isMove() ? syntax : syntax.flag("include all descendants", "-r"))
                .example(name + (isMove() ? "" : " -r") + " /app /app-old", "")
                .example(name + (isMove() ? "" : " -r") + " /app zk2:2181/app", "to another ensemble")
                .example(name + (isMove() ? "" : " -r") + " zk2:2181/app /", "from another ensemble, to /app");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (isMove() || call.has("-f")) {
            DoubtfulPath.check(call, call.argument(0));
            checkTarget(call, call.argument(1));
        }
        try (Place from = Place.of(call, call.argument(0));
                Place named = target(call)) {
            boolean isUnder = call.argument(1).endsWith("/");
            if (isUnder && from.path().equals("/")) {
                throw call.usage("The root has no name; give the full target path");
            }
            Place to = isUnder ? named.child(ZnodePaths.name(from.path())) : named;
            refuseOverlap(from, to);
            SubtreeCopy copy = new SubtreeCopy(call);
            List<FetchedZnode> source = copy.source(from, isMove() || call.has("-r"));
            copy.parents(to);
            List<Batches.Step> steps = new ArrayList<>(copy.making(source, from, to));
            List<Batches.Step> removal = isMove() ? SubtreeCopy.removing(source) : List.of();
            if (from.isOnSameServers(to)) {
                steps.addAll(removal);
                copy.write(to.zooKeeper(), steps, "Written");
            } else {
                copy.write(to.zooKeeper(), steps, "Written");
                copy.write(from.zooKeeper(), removal, "Removed");
            }
            print(call, from, to, source.size());
        }
    }

    private boolean isMove() {
        return name.equals("mv");
    }

    /** A slash at the end of the target is no mistake: the znode goes below it. */
    private static void checkTarget(Invocation call, String typed) {
        String name = ZnodePaths.name(call.session().workingPath().resolve(call.argument(0)));
        DoubtfulPath.check(call, typed.endsWith("/") ? typed + name : typed);
    }

    private static Place target(Invocation call) {
        return call.value("--to")
                .map(hosts -> Place.on(call, hosts, call.session().workingPath().resolve(call.argument(1))))
                .orElseGet(() -> Place.of(call, call.argument(1)));
    }

    private static void refuseOverlap(Place from, Place to) throws InterruptedException {
        if (to.isWithin(from)) {
            throw ShellFailure.refused("The target " + to.shown() + " is inside the source " + from.shown());
        }
    }

    private void print(Invocation call, Place from, Place to, int count) {
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object(isMove() ? "moved" : "copied", Json.string(from.shown()))
                            .and("to", Json.string(to.shown()))
                            .and("count", Json.number(count)));
        } else {
            call.output().remark((isMove() ? "Moved " : "Copied ") + count + " znodes to " + to.shown());
        }
    }
}
