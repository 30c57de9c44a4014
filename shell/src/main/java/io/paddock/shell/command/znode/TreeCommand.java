package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.Detail;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.apache.zookeeper.KeeperException;

/** Draws a subtree. */
public final class TreeCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("tree", "Draws a subtree.")
                .value("depth", "how many levels to draw", "-L")
                .flag("also print how many bytes each znode has, and which are ephemeral", "-s")
                .optional(Syntax.PATH, "the root of the subtree (default: the current znode)")
                .status(ExitStatus.NOT_AUTHORISED, PartialWalk.INCOMPLETE)
                .example("tree /app", "all levels")
                .example("tree -L 2 -s /", "two levels with sizes");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String root = call.pathOrHere(0);
        int depthMax = call.intValue("-L", Integer.MAX_VALUE);
        PartialWalk walk = new PartialWalk(call);
        NavigableMap<String, FetchedZnode> znodes = walk.read(
                root,
                Subtree.reader(call, call.zooKeeper(), Detail.STAT, any -> true).toDepth(depthMax));
        if (call.output().isJson()) {
            call.output()
                    .json(Json.array(
                            znodes.values().stream().map(TreeCommand::json).toList()));
        } else {
            call.output().line(root + remark(call, znodes.get(root)));
            draw(call, root, znodes);
        }
        walk.finish();
    }

    /** A znode comes before those under it. */
    private static void draw(Invocation call, String root, NavigableMap<String, FetchedZnode> znodes) {
        Map<String, String> lastChildren = new HashMap<>();
        znodes.keySet().forEach(path -> lastChildren.put(ZnodePaths.parent(path), path));
        // The prefix of the lines below the latest znode of each level.
        List<String> margins = new ArrayList<>(List.of(""));
        List<String> lines = new ArrayList<>();
        int rootDepth = ZnodePaths.depth(root);
        for (FetchedZnode znode : znodes.tailMap(root, false).values()) {
            String path = znode.path();
            int level = ZnodePaths.depth(path) - rootDepth;
            boolean isLast = path.equals(lastChildren.get(ZnodePaths.parent(path)));
            String margin = margins.get(level - 1);
            lines.add(margin + (isLast ? "└── " : "├── ") + ZnodePaths.name(path) + remark(call, znode));
            margins.subList(level, margins.size()).clear();
            margins.add(margin + (isLast ? "    " : "│   "));
        }
        call.output().lines(lines);
    }

    private static String remark(Invocation call, FetchedZnode znode) {
        if (!call.has("-s")) {
            return "";
        }
        return " (" + znode.stat().getDataLength() + (znode.isEphemeral() ? ", ephemeral)" : ")");
    }

    private static Json json(FetchedZnode znode) {
        return Json.object("path", Json.string(znode.path()))
                .and("bytes", Json.number(znode.stat().getDataLength()))
                .and("ephemeral", Json.bool(znode.isEphemeral()));
    }
}
