package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.SubtreeParts;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.Detail;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        if (call.output().isJson()) {
            List<Json> all = new ArrayList<>();
            walk.readInParts(
                    root, Detail.STAT, depthMax, part -> part.znodes().values().forEach(znode -> all.add(json(znode))));
            call.output().json(Json.array(all));
        } else {
            walk.readInParts(root, Detail.STAT, depthMax, new Drawing(call, root)::add);
        }
        walk.finish();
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

    /** Prints the lines of one subtree. A znode comes before those under it. */
    private static final class Drawing {
        private final Invocation call;
        private final int rootDepth;

        /** The prefix of the lines below the latest znode of each level. */
        private final List<String> margins = new ArrayList<>(List.of(""));

        /** The last child of each znode whose children arrive in several parts. */
        private final Map<String, String> lastOfAllParts = new HashMap<>();

        Drawing(Invocation call, String root) {
            this.call = call;
            this.rootDepth = ZnodePaths.depth(root);
        }

        void add(SubtreeParts.Part part) {
            if (!part.laterChildren().isEmpty()) {
                String parent = part.znodes().firstKey();
                lastOfAllParts.put(
                        parent, ZnodePaths.child(parent, part.laterChildren().getLast()));
            }
            Map<String, String> lastChildren = new HashMap<>();
            part.znodes().keySet().forEach(path -> lastChildren.put(ZnodePaths.parent(path), path));
            lastChildren.putAll(lastOfAllParts);
            List<String> lines = new ArrayList<>();
            for (FetchedZnode znode : part.znodes().values()) {
                String path = znode.path();
                lines.add(label(path, path.equals(lastChildren.get(ZnodePaths.parent(path)))) + remark(call, znode));
            }
            call.output().lines(lines);
        }

        private String label(String path, boolean isLast) {
            int level = ZnodePaths.depth(path) - rootDepth;
            if (level == 0) {
                return path;
            }
            String margin = margins.get(level - 1);
            margins.subList(level, margins.size()).clear();
            margins.add(margin + (isLast ? "    " : "│   "));
            return margin + (isLast ? "└── " : "├── ") + ZnodePaths.name(path);
        }
    }
}
