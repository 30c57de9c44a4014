package io.paddock.shell.session;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.subtree.SubtreeRequest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * Reads subtrees for all commands: as of one zxid with a {@link PagedRead} if the server offers that, and otherwise with
 * a {@link PipelinedRead}. The results are by path, in the order of {@link ZnodePaths#ORDER}. Used by one thread.
 */
public final class SubtreeReader implements Tree.Reader {

    /** For fewer znodes, a scan of their common subtree does not pay. */
    private static final int MANY_ZNODES = 1_000;

    private final ZooKeeper zooKeeper;
    private final Wanted wanted;
    private final boolean usesPages;
    private final Optional<Watcher> watcher;

    /** The znodes whose children have not fitted into one page. */
    private final Set<String> wideParents = new HashSet<>();

    /** Creates a reader that skips unwanted subtrees, and reports how many znodes it has read. */
    public SubtreeReader(ZooKeeper zooKeeper, Detail detail, Predicate<String> isWanted, IntConsumer progress) {
        this(
                zooKeeper,
                new Wanted(detail, SubtreeRequest.ANY_DEPTH, isWanted, path -> false, progress, Long.MAX_VALUE),
                true,
                Optional.empty());
    }

    private SubtreeReader(ZooKeeper zooKeeper, Wanted wanted, boolean usesPages, Optional<Watcher> watcher) {
        this.zooKeeper = zooKeeper;
        this.wanted = wanted;
        this.usesPages = usesPages;
        this.watcher = watcher;
    }

    /** Returns a reader that leaves one-shot watches on the data and the lists of children that it reads. */
    public SubtreeReader watching(Watcher oneShot) {
        return new SubtreeReader(zooKeeper, wanted, false, Optional.of(oneShot));
    }

    /** Like {@link #watching(Watcher)}, with the watcher of the session. */
    public SubtreeReader watching() {
        return watching(((SizeCheckingClient) zooKeeper).watcher());
    }

    /**
     * Returns a reader that asks for each znode, which is cheaper if most of a subtree is unwanted. Unlike a page, its
     * replies pass the client's event thread, so watchers have got the events of all changes that it shows.
     */
    public SubtreeReader withoutPages() {
        return new SubtreeReader(zooKeeper, wanted, false, watcher);
    }

    /** Returns a reader that leaves out a subtree which it may not read, if {@code isSkipped} accepts its root. */
    public SubtreeReader skipping(Predicate<String> isSkipped) {
        return with(new Wanted(
                wanted.detail(),
                wanted.depthMax(),
                wanted.paths(),
                isSkipped,
                wanted.progress(),
                wanted.heapBytesMax()));
    }

    /** Returns a reader of the root alone for 0, of the root and its children for 1, and so on. */
    public SubtreeReader toDepth(int depthMax) {
        int depth = Math.clamp(depthMax, 0, SubtreeRequest.ANY_DEPTH);
        return with(new Wanted(
                wanted.detail(),
                depth,
                wanted.paths(),
                wanted.skipsClosed(),
                wanted.progress(),
                wanted.heapBytesMax()));
    }

    private SubtreeReader with(Wanted other) {
        return new SubtreeReader(zooKeeper, other, usesPages, watcher);
    }

    /** Returns the znodes of a subtree. Fails with NoNode without its root. */
    public NavigableMap<String, FetchedZnode> read(String root) throws KeeperException, InterruptedException {
        return withRoot(root, readSubtrees(List.of(root)));
    }

    /** Like {@link #read}, but returns nothing unless the server shows the subtree as of one zxid. */
    public Optional<NavigableMap<String, FetchedZnode>> readOneMoment(String root)
            throws KeeperException, InterruptedException {
        Optional<NavigableMap<String, FetchedZnode>> found = readPages(root);
        return found.isPresent() ? Optional.of(withRoot(root, found.get())) : found;
    }

    private static NavigableMap<String, FetchedZnode> withRoot(String root, NavigableMap<String, FetchedZnode> found)
            throws KeeperException {
        if (found.isEmpty()) {
            throw KeeperException.create(KeeperException.Code.NONODE, root);
        }
        return found;
    }

    @Override
    public NavigableMap<String, FetchedZnode> readSubtrees(Collection<String> roots)
            throws KeeperException, InterruptedException {
        // Each reading takes a round trip, whereas the requests for many small subtrees travel together.
        Optional<NavigableMap<String, FetchedZnode>> found =
                roots.size() == 1 ? readPages(roots.iterator().next()) : Optional.empty();
        return found.isPresent() ? found.get() : new PipelinedRead(zooKeeper, wanted, watcher).subtrees(roots);
    }

    /** Like {@link #readSubtrees}, but gives up and returns nothing as soon as the znodes take more memory than this. */
    public Optional<NavigableMap<String, FetchedZnode>> readIfWithin(long heapBytesMax, Collection<String> roots)
            throws KeeperException, InterruptedException {
        Wanted limited = new Wanted(
                wanted.detail(),
                wanted.depthMax(),
                wanted.paths(),
                wanted.skipsClosed(),
                wanted.progress(),
                heapBytesMax);
        try {
            return Optional.of(with(limited).readSubtrees(roots));
        } catch (Wanted.TooLarge _) {
            return Optional.empty();
        }
    }

    private Optional<NavigableMap<String, FetchedZnode>> readPages(String root)
            throws KeeperException, InterruptedException {
        Optional<PagedRead> pages =
                usesPages && wanted.depthMax() > 0 ? PagedRead.offeredTo(zooKeeper, wanted) : Optional.empty();
        return pages.isPresent() ? pages.get().subtree(root) : Optional.empty();
    }

    @Override
    public NavigableMap<String, FetchedZnode> readEach(Collection<String> paths)
            throws KeeperException, InterruptedException {
        NavigableMap<String, FetchedZnode> found = readInPages(paths);
        if (found.size() < paths.size()) {
            List<String> rest =
                    paths.stream().filter(path -> !found.containsKey(path)).toList();
            found.putAll(new PipelinedRead(zooKeeper, wanted, watcher).each(rest));
        }
        return found;
    }

    /** Returns those of the znodes for which pages are cheaper than single requests. */
    private NavigableMap<String, FetchedZnode> readInPages(Collection<String> paths)
            throws KeeperException, InterruptedException {
        // The data of unwanted siblings may be large.
        int fewest = wanted.detail().hasData() ? MANY_ZNODES : PagedRead.MANY_SIBLINGS;
        Optional<PagedRead> pages =
                usesPages && paths.size() >= fewest ? PagedRead.offeredTo(zooKeeper, wanted) : Optional.empty();
        if (pages.isEmpty()) {
            return new TreeMap<>(ZnodePaths.ORDER);
        }
        return paths.size() >= MANY_ZNODES
                ? pages.get().some(paths)
                : pages.get().siblings(paths, wideParents);
    }
}
