package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.Detail;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.zookeeper.KeeperException;

/** Prints the number of znodes and bytes in subtrees. */
public final class DuCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("du", "Prints the number of znodes and bytes below each child.")
                .flag("print only the total", "-s")
                .flag("sort by size, largest first", "-S")
                .optional(Syntax.PATH, "the znode (default: the current one)")
                .status(ExitStatus.NOT_AUTHORISED, PartialWalk.INCOMPLETE)
                .example("du /app", "znodes and bytes per child, and in total")
                .example("du -S /", "find the largest subtrees");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String root = call.pathOrHere(0);
        Map<String, Usage> usages = new LinkedHashMap<>();
        boolean listsChildren = !call.has("-s");
        PartialWalk walk = new PartialWalk(call);
        walk.readInParts(
                root,
                Detail.STAT,
                part -> part.znodes().forEach((path, znode) -> {
                    long bytes = znode.stat().getDataLength();
                    add(usages, root, bytes);
                    if (listsChildren && !path.equals(root)) {
                        String relative = ZnodePaths.relative(root, path);
                        int slash = relative.indexOf('/');
                        add(usages, ZnodePaths.child(root, slash < 0 ? relative : relative.substring(0, slash)), bytes);
                    }
                }));
        Usage sum = usages.remove(root);
        List<Usage> children = List.copyOf(usages.values());
        if (call.has("-S")) {
            children = children.stream()
                    .sorted(Comparator.comparingLong(Usage::bytes).reversed())
                    .toList();
        }
        print(call, children, sum);
        walk.finish();
    }

    private static void add(Map<String, Usage> usages, String path, long bytes) {
        usages.put(path, usages.getOrDefault(path, new Usage(path, 0, 0)).plus(bytes));
    }

    private static void print(Invocation call, List<Usage> children, Usage sum) {
        if (call.output().isJson()) {
            call.output()
                    .json(sum.json()
                            .and(
                                    "children",
                                    Json.array(
                                            children.stream().map(Usage::json).toList())));
            return;
        }
        call.output().lines(children.stream().map(Usage::text).toList());
        call.output().line(sum.text());
    }

    private record Usage(String path, long count, long bytes) {
        Usage plus(long more) {
            return new Usage(path, count + 1, bytes + more);
        }

        String text() {
            return String.format(Locale.ROOT, "%10d %14d  %s", count, bytes, path);
        }

        Json json() {
            return Json.object("path", Json.string(path))
                    .and("count", Json.number(count))
                    .and("bytes", Json.number(bytes));
        }
    }
}
