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
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.session.ShellWatchKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Lists children. {@code ls2} is the deprecated name of {@code ls -s}. */
public final class LsCommand implements ShellCommand {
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
        List<String> listed = new ArrayList<>();
        list(call, path, false, listed);
        past.listed().stream()
                .sorted(Comparator.comparing(ZnodePaths::parent, ZnodePaths.ORDER)
                        .thenComparing(ZnodePaths::name))
                .forEach(below -> list(call, below, false, listed));
        printPaths(call, path, listed);
    }

    private void print(Invocation call, String path, Listing listing) {
        List<String> children = listing.names().stream().sorted().toList();
        boolean isWithStat = call.has("-s") || name.equals("ls2");
        if (call.output().isJson()) {
            Json json = Json.object("path", Json.string(path)).and("children", Json.strings(children));
            call.output().json(isWithStat ? json.and("stat", StatText.json(listing.stat())) : json);
        } else {
            if (call.has("-1")) {
                children.forEach(call.output()::line);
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
        // Only a reply with all names can set a watch.
        Optional<ServerExtension> pages = isWatching ? Optional.empty() : ServerExtension.withPages(call.zooKeeper());
        List<String> listed = new ArrayList<>();
        list(call, root, isWatching, listed);
        PartialWalk walk = new PartialWalk(call);
        Deque<String> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty()) {
            String parent = open.pop();
            List<String> children = children(call, parent, isWatching, pages, walk);
            children.forEach(child -> list(call, child, isWatching, listed));
            Collections.reverse(children);
            children.forEach(open::push);
        }
        printPaths(call, root, listed);
        walk.finish();
    }

    private static void printPaths(Invocation call, String root, List<String> listed) {
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(root)).and("paths", Json.strings(listed)));
        }
    }

    private static void list(Invocation call, String path, boolean isWatching, List<String> listed) {
        if (call.output().isJson()) {
            listed.add(path);
        } else {
            call.output().line(path);
        }
        if (isWatching) {
            call.session().watching(path, ShellWatchKind.CHILDREN);
        }
    }

    /** Returns the sorted paths of the children, or none if the znode was deleted in the meantime. */
    private static List<String> children(
            Invocation call, String parent, boolean isWatching, Optional<ServerExtension> pages, PartialWalk walk)
            throws KeeperException, InterruptedException {
        List<String> paths = new ArrayList<>();
        try {
            List<String> names = pages.isPresent()
                    ? pages.get().children(parent)
                    : call.zooKeeper().getChildren(parent, isWatching);
            names.stream().sorted().forEach(name -> paths.add(ZnodePaths.child(parent, name)));
        } catch (KeeperException.NoNodeException removed) {
            // The znode has no children to list.
        } catch (KeeperException.NoAuthException closed) {
            walk.skip(parent);
        }
        return paths;
    }
}
