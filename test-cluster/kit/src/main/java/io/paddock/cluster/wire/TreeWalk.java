package io.paddock.cluster.wire;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Visits a subtree in batches of znodes. It keeps only the listings on the way to the current batch in memory. A znode
 * that the client cannot list counts as a leaf.
 */
public final class TreeWalk {
    /** So few that their data fits into a small heap. */
    private static final int BATCH_ZNODES_MAX = 16;

    private TreeWalk() {}

    /** Receives the paths of a batch. It may use the client of the walk. */
    @FunctionalInterface
    public interface Visitor {
        void visit(List<String> paths) throws IOException, InterruptedException;
    }

    /** Visits each znode before its children. */
    public static void parentsFirst(RawClient client, String root, Visitor visitor)
            throws IOException, InterruptedException {
        walk(client, root, visitor, paths -> {});
    }

    /** Deletes the subtree, as far as the server permits. */
    public static void delete(RawClient client, String root) throws IOException, InterruptedException {
        walk(
                client,
                root,
                paths -> {},
                paths -> client.callAll(IntStream.range(0, paths.size())
                        .mapToObj(i -> Requests.delete(i + 1, paths.get(i)))
                        .toList()));
    }

    /** Visits each znode before and after its children. */
    private static void walk(RawClient client, String root, Visitor before, Visitor after)
            throws IOException, InterruptedException {
        Deque<Level> levels = new ArrayDeque<>();
        before.visit(List.of(root));
        levels.push(list(client, List.of(root)));
        while (!levels.isEmpty()) {
            List<String> batch = levels.element().nextChildren();
            if (batch.isEmpty()) {
                after.visit(levels.pop().parents());
            } else {
                before.visit(batch);
                levels.push(list(client, batch));
            }
        }
    }

    private static Level list(RawClient client, List<String> paths) throws IOException, InterruptedException {
        List<Received.Reply> replies = client.callAll(IntStream.range(0, paths.size())
                .mapToObj(i -> Requests.getChildren(i + 1, paths.get(i)))
                .toList());
        Level level = new Level(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < paths.size(); i++) {
            Received.Reply reply = replies.get(i);
            if (reply.error() == 0) {
                List<String> names = new WireReader(reply.body()).texts();
                Collections.sort(names);
                level.parents().add(paths.get(i));
                level.names().add(names.iterator());
            }
        }
        return level;
    }

    /** The znodes of a batch that could be listed, each with the names of its remaining children. */
    private record Level(List<String> parents, List<Iterator<String>> names) {
        List<String> nextChildren() {
            List<String> batch = new ArrayList<>();
            for (int i = 0; i < parents.size(); i++) {
                String prefix = parents.get(i).equals("/") ? "/" : parents.get(i) + "/";
                while (batch.size() < BATCH_ZNODES_MAX && names.get(i).hasNext()) {
                    batch.add(prefix + names.get(i).next());
                }
            }
            return batch;
        }
    }
}
