package io.paddock.shell.session;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.AsyncCallback.Children2Callback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Reads a subtree with many requests under way at once, so that its size and not the way to the server sets the time.
 *
 * <p>A znode that goes while the subtree is read is left out, but for the topmost. Used by one thread.
 */
public final class SubtreeReader implements Tree.Reader {
    private static final int REQUESTS_MAX = 200;

    /** How much is asked of each znode. */
    public enum Detail {
        /** The stat; the content and the ACL are left empty. */
        STAT,
        /** The stat and the data. */
        DATA,
        /** The stat and the ACL. */
        ACL,
        /** The ACL and the kind too. */
        ALL
    }

    private final ZooKeeper zooKeeper;
    private final Detail detail;
    private final Predicate<String> isWanted;
    private final IntConsumer progress;
    private final Watcher watcherOrNull;
    private final Predicate<String> skipsClosed;

    /** Creates a reader that skips unwanted subtrees, and reports how many znodes it has read. */
    public SubtreeReader(ZooKeeper zooKeeper, Detail detail, Predicate<String> isWanted, IntConsumer progress) {
        this(zooKeeper, detail, isWanted, progress, null, path -> false);
    }

    private SubtreeReader(
            ZooKeeper zooKeeper,
            Detail detail,
            Predicate<String> isWanted,
            IntConsumer progress,
            Watcher watcherOrNull,
            Predicate<String> skipsClosed) {
        this.skipsClosed = skipsClosed;
        this.watcherOrNull = watcherOrNull;
        this.zooKeeper = zooKeeper;
        this.detail = detail;
        this.isWanted = isWanted;
        this.progress = progress;
    }

    /** Returns a reader that leaves one-shot watches on the data and the lists of children that it reads. */
    public SubtreeReader watching(Watcher watcher) {
        return new SubtreeReader(zooKeeper, detail, isWanted, progress, watcher, skipsClosed);
    }

    /** Returns a reader that leaves out a subtree which it may not read, if {@code isSkipped} accepts its root. */
    public SubtreeReader skipping(Predicate<String> isSkipped) {
        return new SubtreeReader(zooKeeper, detail, isWanted, progress, watcherOrNull, isSkipped);
    }

    /** The znodes of a subtree by path, in the order of {@link ZnodePaths#ORDER}. Fails with NoNode without its root. */
    public NavigableMap<String, FetchedZnode> read(String root) throws KeeperException, InterruptedException {
        NavigableMap<String, FetchedZnode> found = readSubtrees(List.of(root));
        if (found.isEmpty()) {
            throw KeeperException.create(KeeperException.Code.NONODE, root);
        }
        return found;
    }

    @Override
    public NavigableMap<String, FetchedZnode> readSubtrees(Collection<String> roots)
            throws KeeperException, InterruptedException {
        return read(roots, true);
    }

    @Override
    public NavigableMap<String, FetchedZnode> readEach(Collection<String> paths)
            throws KeeperException, InterruptedException {
        return read(paths, false);
    }

    private NavigableMap<String, FetchedZnode> read(Collection<String> roots, boolean isListing)
            throws KeeperException, InterruptedException {
        NavigableMap<String, FetchedZnode> found = new TreeMap<>(ZnodePaths.ORDER);
        List<String> level = List.copyOf(roots);
        while (!level.isEmpty()) {
            List<String> next = new ArrayList<>();
            for (int from = 0; from < level.size(); from += REQUESTS_MAX) {
                List<String> part = level.subList(from, Math.min(level.size(), from + REQUESTS_MAX));
                readPart(part, isListing, found, next);
                progress.accept(found.size());
            }
            level = next;
        }
        if (detail == Detail.ALL && !found.isEmpty()) {
            addKinds(found);
        }
        return found;
    }

    private void addKinds(NavigableMap<String, FetchedZnode> found) throws KeeperException, InterruptedException {
        Map<String, String> kinds = ServerExtension.kinds(zooKeeper, List.copyOf(found.keySet()));
        Set<String> gone = new HashSet<>();
        kinds.forEach((path, kind) -> {
            FetchedZnode znode = found.get(path);
            found.put(path, new FetchedZnode(path, znode.content(), znode.acl(), znode.stat(), ZnodeKind.parse(kind)));
            if (kind.equals("missing")) {
                gone.add(path);
            }
        });
        if (!gone.isEmpty()) {
            // Otherwise a TTL znode that has just expired would be copied as a persistent one.
            found.keySet().removeIf(path -> ZnodePaths.innermost(gone, path).isPresent());
        }
    }

    private void readPart(
            List<String> paths, boolean isListing, NavigableMap<String, FetchedZnode> found, List<String> next)
            throws KeeperException, InterruptedException {
        List<Answers> asked = new ArrayList<>();
        for (String path : paths) {
            asked.add(ask(path, isListing));
        }
        for (Answers answers : asked) {
            Optional<FetchedZnode> znode = answers.znode(skipsClosed);
            if (znode.isPresent()) {
                String path = znode.get().path();
                found.put(path, znode.get());
                for (String name : answers.children().join()) {
                    String child = ZnodePaths.child(path, name);
                    if (isWanted.test(child)) {
                        next.add(child);
                    }
                }
            }
        }
    }

    private Answers ask(String path, boolean isListing) {
        boolean hasData = detail == Detail.DATA || detail == Detail.ALL;
        CompletableFuture<FetchedZnode> data = new CompletableFuture<>();
        CompletableFuture<List<ACL>> acl = new CompletableFuture<>();
        CompletableFuture<List<String>> children = new CompletableFuture<>();
        if (hasData) {
            zooKeeper.getData(
                    path,
                    watcherOrNull,
                    (rc, p, ctx, bytes, stat) ->
                            settle(data, rc, p, () -> new FetchedZnode(p, Content.ofNullable(bytes), List.of(), stat)),
                    null);
        }
        if (detail == Detail.ALL || detail == Detail.ACL) {
            zooKeeper.getACL(
                    path, new Stat(), (rc, p, ctx, list, stat) -> settle(acl, rc, p, () -> List.copyOf(list)), null);
        } else {
            acl.complete(List.of());
        }
        Children2Callback listed = (rc, p, ctx, names, stat) -> {
            if (!hasData) {
                settle(data, rc, p, () -> new FetchedZnode(p, Content.NULL, List.of(), stat));
            }
            settle(children, rc, p, () -> List.copyOf(names));
        };
        if (isListing) {
            zooKeeper.getChildren(path, watcherOrNull, listed, null);
        } else {
            children.complete(List.of());
        }
        if (!isListing && !hasData) {
            zooKeeper.exists(
                    path,
                    watcherOrNull,
                    (rc, p, ctx, stat) -> settle(data, rc, p, () -> new FetchedZnode(p, Content.NULL, List.of(), stat)),
                    null);
        }
        return new Answers(path, data, acl, children);
    }

    private static <T> void settle(CompletableFuture<T> future, int resultCode, String path, Supplier<T> answer) {
        if (resultCode == KeeperException.Code.OK.intValue()) {
            future.complete(answer.get());
        } else {
            future.completeExceptionally(KeeperException.create(KeeperException.Code.get(resultCode), path));
        }
    }

    /** The pending replies for one znode. */
    private record Answers(
            String path,
            CompletableFuture<FetchedZnode> data,
            CompletableFuture<List<ACL>> acl,
            CompletableFuture<List<String>> children) {
        /** All of it, or nothing where the znode has gone. */
        Optional<FetchedZnode> znode(Predicate<String> skipsClosed) throws KeeperException, InterruptedException {
            try {
                FetchedZnode znode = data.get();
                children.get();
                return Optional.of(new FetchedZnode(path, znode.content(), acl.get(), znode.stat()));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof KeeperException failure)) {
                    throw new IllegalStateException("expected an error of the client", e);
                }
                if (failure.code() == KeeperException.Code.NONODE
                        || (failure.code() == KeeperException.Code.NOAUTH && skipsClosed.test(path))) {
                    return Optional.empty();
                }
                throw failure;
            }
        }
    }
}
