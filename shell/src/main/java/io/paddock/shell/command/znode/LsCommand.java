package io.paddock.shell.command.znode;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.PastSubtree;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.session.ShellWatchKind;
import io.paddock.shell.session.SubtreeReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Lists children. {@code ls2} is the deprecated name of {@code ls -s}. */
public final class LsCommand implements ShellCommand {
    private static final int LINES_AT_ONCE = 1_000;

    private final String name;

    public LsCommand(String name) {
        this.name = name;
    }

    @Override
    public Syntax syntax() {
        String summary = name.equals("ls2")
                ? "Lists the children and the stat of a znode. The old name of 'ls -s'."
                : "Lists the children of a znode.";
        return PastRequest.options(Syntax.named(name, summary))
                .flag("also print the stat", "-s")
                .flag("leave a watch for the next change of the list", "-w")
                .flag("list the whole subtree, one path per line", "-R")
                .flag("print one name on each line", "-1")
                .optional(Syntax.PATH, "the znode (default: the current one)")
                .optional("watch", "older spelling of -w")
                .status(ExitStatus.NOT_AUTHORISED, "with -R: " + PartialWalk.INCOMPLETE)
                .example("ls /", "prints [app, zookeeper]")
                .example("ls -s /app", "the children and the stat")
                .example("ls -R /app", "every path under /app");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String path = call.pathOrHere(0);
        boolean isWatching = DeprecatedWatchWord.isGiven(call, "[-s] [-w] [-R]") || call.has("-w");
        Optional<Moment> at = PastRequest.at(call);
        if (at.isPresent()) {
            listPast(call, path, at.get());
            return;
        }
        if (call.has("-R")) {
            listSubtree(call, path, isWatching);
            return;
        }
        Listing listing = list(call.zooKeeper(), path, isWatching);
        if (isWatching) {
            call.session().watching(path, ShellWatchKind.CHILDREN);
        }
        print(call, path, listing);
    }

    private void listPast(Invocation call, String path, Moment at) throws KeeperException, InterruptedException {
        PastQuery.Kind kind = call.has("-R") ? PastQuery.Kind.PATHS : PastQuery.Kind.CHILDREN;
        PastSubtree past = PastSubtree.read(call, call.zooKeeper(), new PastQuery(kind, path, at));
        if (kind == PastQuery.Kind.CHILDREN) {
            print(
                    call,
                    path,
                    new Listing(
                            past.listed().stream().map(ZnodePaths::name).toList(),
                            past.root().stat()));
            return;
        }
        printSubtree(call, path, past.listed());
    }

    private void print(Invocation call, String path, Listing listing) {
        List<String> children = listing.names().stream().sorted().toList();
        boolean isWithStat = call.has("-s") || name.equals("ls2");
        if (call.output().isJson()) {
            Json json = Json.object("path", Json.string(path)).and("children", Json.strings(children));
            call.output().json(isWithStat ? json.and("stat", StatText.json(listing.stat())) : json);
        } else {
            if (call.has("-1")) {
                call.output().lines(children);
            } else {
                call.output().line("[" + String.join(", ", children) + "]");
            }
            if (isWithStat) {
                call.output().line(StatText.text(listing.stat()));
            }
        }
    }

    /** The names of the children, and the stat of their parent. */
    private record Listing(List<String> names, Stat stat) {}

    /** Reads a long listing in pages if the server offers that. But only a reply with all names can set a watch. */
    private static Listing list(ZooKeeper zooKeeper, String path, boolean isWatching)
            throws KeeperException, InterruptedException {
        Optional<Stat> parent = isWatching ? Optional.empty() : Optional.ofNullable(zooKeeper.exists(path, false));
        if (parent.isPresent()) {
            Optional<List<String>> names = ServerExtension.longListing(zooKeeper, path, parent.get());
            if (names.isPresent()) {
                return new Listing(names.get(), parent.get());
            }
        }
        Stat stat = new Stat();
        return new Listing(zooKeeper.getChildren(path, isWatching, stat), stat);
    }

    /** In zkCli's order: the znode, its children, and then the descendants of each. */
    private static void listSubtree(Invocation call, String root, boolean isWatching)
            throws KeeperException, InterruptedException {
        call.zooKeeper().getData(root, isWatching, new Stat());
        PartialWalk walk = new PartialWalk(call);
        if (isWatching) {
            // The client keeps each watched path anyway, so parts would save no memory.
            SubtreeReader reader = Subtree.reader(call, call.zooKeeper(), Detail.STAT, any -> true);
            List<String> paths =
                    new ArrayList<>(walk.read(root, reader.watching()).keySet());
            paths.addAll(walk.skipped());
            paths.forEach(path -> call.session().watching(path, ShellWatchKind.CHILDREN));
            printSubtree(call, root, paths);
        } else {
            printInParts(call, walk, root);
        }
        walk.finish();
    }

    private static void printInParts(Invocation call, PartialWalk walk, String root)
            throws KeeperException, InterruptedException {
        List<String> listed = new ArrayList<>();
        Consumer<List<String>> print = call.output().isJson() ? listed::addAll : call.output()::lines;
        print.accept(List.of(root));
        walk.readInParts(root, Detail.STAT, part -> {
            List<String> paths = new ArrayList<>(part.znodes().keySet());
            // The listing of its parent shows the name of a closed znode.
            paths.addAll(part.closed());
            print.accept(belowTheTop(paths));
            part.laterChildren().stream()
                    .map(name -> ZnodePaths.child(part.znodes().firstKey(), name))
                    .gather(Gatherers.windowFixed(LINES_AT_ONCE))
                    .forEach(print);
        });
        if (call.output().isJson()) {
            printJson(call, root, listed);
        }
    }

    private static void printSubtree(Invocation call, String root, Collection<String> paths) {
        List<String> all = new ArrayList<>(paths);
        all.add(root);
        List<String> listed = new ArrayList<>(List.of(root));
        listed.addAll(belowTheTop(all));
        if (call.output().isJson()) {
            printJson(call, root, listed);
        } else {
            call.output().lines(listed);
        }
    }

    private static void printJson(Invocation call, String root, List<String> listed) {
        call.output().json(Json.object("path", Json.string(root)).and("paths", Json.strings(listed)));
    }

    /** Takes the paths in the subtrees of some siblings, and returns all but those siblings in zkCli's order. */
    private static List<String> belowTheTop(Collection<String> paths) {
        List<String> sorted = paths.stream().sorted(ZnodePaths.ORDER).toList();
        int top = sorted.isEmpty() ? 0 : ZnodePaths.depth(sorted.getFirst());
        Map<String, List<String>> byParent = new LinkedHashMap<>();
        for (String path : sorted) {
            if (ZnodePaths.depth(path) > top) {
                byParent.computeIfAbsent(ZnodePaths.parent(path), _ -> new ArrayList<>())
                        .add(path);
            }
        }
        return byParent.values().stream().flatMap(List::stream).toList();
    }
}
