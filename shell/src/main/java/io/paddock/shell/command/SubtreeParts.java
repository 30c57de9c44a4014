package io.paddock.shell.command;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.session.SubtreeReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Reads a subtree that may be larger than the shell's heap, and skips the znodes below its root that the session may
 * not read. For one read by one thread.
 *
 * <p>A subtree that fits is one part. Any other is split into its root and the subtrees of its children, and so on. So
 * the parts follow each other in the order of {@link ZnodePaths#ORDER}, which the server's pages do not. The server
 * holds nothing between two parts, so a slow reader of the output, such as a pager, ends no reading.
 */
public final class SubtreeParts {
    /** The rest of the heap is for the replies under way, and for what a command makes of a part. */
    private static final int HEAP_SHARE = 4;

    private static final int SIBLINGS_MAX = 1_000;

    /** For smaller subtrees, a round trip for each costs more than single requests that travel together. */
    private static final int ZNODES_FOR_PAGES = 50;

    private final ZooKeeper zooKeeper;
    private final SubtreeReader reader;
    private final String root;
    private final int depthMax;
    private final long heapBytesMax = Runtime.getRuntime().maxMemory() / HEAP_SHARE;

    /** The znodes that have been split, with the innermost on top. */
    private final Deque<Parent> parents = new ArrayDeque<>();

    /**
     * The whole subtrees of some siblings, or a single znode whose children follow in later parts.
     *
     * @param closed the roots of the subtrees that are left out
     * @param laterChildren the sorted names of those children; empty for whole subtrees
     */
    public record Part(NavigableMap<String, FetchedZnode> znodes, List<String> closed, List<String> laterChildren) {}

    /** @param depthMax 0 for the root alone, 1 for the root and its children, and so on */
    SubtreeParts(ZooKeeper zooKeeper, SubtreeReader reader, String root, int depthMax) {
        this.zooKeeper = zooKeeper;
        this.reader = reader;
        this.root = root;
        this.depthMax = depthMax;
    }

    /** Reads all parts. Fails if the root is missing or closed. */
    void forEach(Consumer<Part> action) throws KeeperException, InterruptedException {
        takeFirst(action);
        while (!parents.isEmpty()) {
            Parent parent = parents.element();
            List<String> siblings = parent.nextChildren();
            if (siblings.isEmpty()) {
                parents.pop();
                continue;
            }
            Optional<Part> whole = whole(siblings);
            int size = whole.map(part -> part.znodes().size()).orElse(Integer.MAX_VALUE);
            parent.width = size < ZNODES_FOR_PAGES * parent.width ? Math.min(2 * parent.width, SIBLINGS_MAX) : 1;
            if (whole.isPresent() || siblings.size() == 1) {
                parent.done += siblings.size();
                action.accept(whole.isPresent() ? whole.get() : split(siblings.getFirst()));
            }
        }
    }

    private void takeFirst(Consumer<Part> action) throws KeeperException, InterruptedException {
        Optional<Part> whole = whole(List.of(root));
        Part first = whole.isPresent() ? whole.get() : split(root);
        if (first.znodes().isEmpty()) {
            throw KeeperException.create(
                    first.closed().isEmpty() ? KeeperException.Code.NONODE : KeeperException.Code.NOAUTH, root);
        }
        action.accept(first);
    }

    private Optional<Part> whole(List<String> siblings) throws KeeperException, InterruptedException {
        List<String> closed = new ArrayList<>();
        return reader.skipping(closed::add)
                .toDepth(levelsBelow(siblings.getFirst()))
                .readIfWithin(heapBytesMax, siblings)
                .map(znodes -> new Part(znodes, closed, List.of()));
    }

    private int levelsBelow(String path) {
        return depthMax - (ZnodePaths.depth(path) - ZnodePaths.depth(root));
    }

    private Part split(String path) throws KeeperException, InterruptedException {
        List<String> closed = new ArrayList<>();
        NavigableMap<String, FetchedZnode> alone = reader.skipping(closed::add).readEach(List.of(path));
        List<String> names = new ArrayList<>();
        try {
            if (!alone.isEmpty() && levelsBelow(path) > 0) {
                Optional<List<String>> paged = ServerExtension.longListing(
                        zooKeeper, path, alone.firstEntry().getValue().stat());
                names.addAll(paged.isPresent() ? paged.get() : zooKeeper.getChildren(path, false));
            }
        } catch (KeeperException.NoNodeException _) {
            alone.clear();
        } catch (KeeperException.NoAuthException _) {
            alone.clear();
            closed.add(path);
        }
        names.sort(null);
        parents.push(new Parent(path, names));
        return new Part(alone, closed, names);
    }

    /** A znode that has been split. */
    private static final class Parent {
        private final String path;
        private final List<String> names;
        private int done;

        /** The number of children that the next part tries to take. */
        private int width = 1;

        Parent(String path, List<String> names) {
            this.path = path;
            this.names = names;
        }

        List<String> nextChildren() {
            return names.subList(done, Math.min(done + width, names.size())).stream()
                    .map(name -> ZnodePaths.child(path, name))
                    .toList();
        }
    }
}
