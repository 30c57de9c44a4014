package io.paddock.shell.session;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Reads znodes with ZooKeeper's own requests, and keeps many of them under way, so that the distance to the server does
 * not set the time. The result is not that of one moment: a znode that is deleted meanwhile is left out.
 *
 * <p>Most znodes have no children, which their stat shows. So the listing follows in a second round, for the others only.
 * For one read by one thread.
 */
final class PipelinedRead {

    /** The replies for one group of znodes arrive while the next group is under way. */
    private static final int GROUP_ZNODES = 200;

    private static final int GROUPS_MAX = 2;

    private final ZooKeeper zooKeeper;
    private final Wanted wanted;
    private final Watcher watcherOrNull;
    private final Deque<Visit> waiting = new ArrayDeque<>();
    private final List<FetchedZnode> found = new ArrayList<>();
    private long heapBytes;
    private boolean isListing;

    /** Whether the first round lists a znode. */
    private boolean listsAtOnce;

    PipelinedRead(ZooKeeper zooKeeper, Wanted wanted, Optional<Watcher> watcher) {
        this.zooKeeper = zooKeeper;
        this.wanted = wanted;
        this.watcherOrNull = watcher.orElse(null);
    }

    /** Returns the znodes of those subtrees that exist. */
    NavigableMap<String, FetchedZnode> subtrees(Collection<String> roots) throws KeeperException, InterruptedException {
        isListing = wanted.depthMax() > 0 && !roots.isEmpty();
        // A leaf needs its watch too. Where a long listing can be read in pages, the stat must come first.
        listsAtOnce = isListing
                && (watcherOrNull != null
                        || (wanted.detail() == Detail.STAT
                                && ServerExtension.withPages(zooKeeper).isEmpty()));
        return each(roots);
    }

    /** Returns those of the znodes that exist. */
    NavigableMap<String, FetchedZnode> each(Collection<String> paths) throws KeeperException, InterruptedException {
        paths.forEach(path -> waiting.add(new Visit(path, 0)));
        Deque<List<Visit>> sent = new ArrayDeque<>();
        while (!waiting.isEmpty() || !sent.isEmpty()) {
            while (!waiting.isEmpty() && sent.size() < GROUPS_MAX) {
                sent.add(sendGroup());
            }
            List<Visit> group = sent.remove();
            // Replies keep their order, so this thread wakes up only once.
            group.getLast().answered.await();
            for (Visit visit : group) {
                visit.answered.await();
                take(visit);
            }
            wanted.progress().accept(found.size());
        }
        NavigableMap<String, FetchedZnode> byPath = FetchedZnode.byPath(found);
        if (wanted.detail() == Detail.ALL && !byPath.isEmpty()) {
            addKinds(byPath);
        }
        return byPath;
    }

    private List<Visit> sendGroup() {
        List<Visit> group = new ArrayList<>();
        while (!waiting.isEmpty() && group.size() < GROUP_ZNODES) {
            group.add(waiting.remove());
            group.getLast().send();
        }
        return group;
    }

    private void take(Visit visit) throws KeeperException, InterruptedException {
        if (visit.code == Code.OK && visit.lacksChildren()) {
            try {
                visit.names = ServerExtension.longListing(zooKeeper, visit.path, visit.stat)
                        .orElse(null);
            } catch (KeeperException.NoNodeException | KeeperException.NoAuthException meanwhile) {
                visit.code = meanwhile.code();
            }
            if (visit.code == Code.OK && visit.names == null) {
                waiting.add(visit);
                return;
            }
        }
        if (visit.code == Code.OK) {
            found.add(new FetchedZnode(visit.path, visit.content, visit.acl, visit.stat));
            reserve(visit.content.size());
            addChildren(visit);
        } else if (visit.code != Code.NONODE
                && !(visit.code == Code.NOAUTH && wanted.skipsClosed().test(visit.path))) {
            throw KeeperException.create(visit.code, visit.path);
        }
    }

    private void addChildren(Visit parent) {
        if (parent.names == null || parent.depth >= wanted.depthMax()) {
            return;
        }
        for (String name : parent.names) {
            String child = ZnodePaths.child(parent.path, name);
            if (wanted.paths().test(child)) {
                reserve(Wanted.heapBytes(child.length()));
                waiting.add(new Visit(child, parent.depth + 1));
            }
        }
    }

    private void reserve(long bytes) {
        heapBytes += bytes;
        if (heapBytes > wanted.heapBytesMax()) {
            throw new Wanted.TooLarge();
        }
    }

    private void addKinds(NavigableMap<String, FetchedZnode> byPath) throws KeeperException, InterruptedException {
        Map<String, String> kinds = ServerExtension.kinds(zooKeeper, List.copyOf(byPath.keySet()));
        Set<String> gone = new HashSet<>();
        kinds.forEach((path, kind) -> {
            FetchedZnode znode = byPath.get(path);
            byPath.put(path, new FetchedZnode(path, znode.content(), znode.acl(), znode.stat(), ZnodeKind.parse(kind)));
            if (kind.equals("missing")) {
                gone.add(path);
            }
        });
        if (!gone.isEmpty()) {
            // Otherwise a TTL znode that has just expired would be copied as a persistent one.
            byPath.keySet().removeIf(path -> ZnodePaths.innermost(gone, path).isPresent());
        }
    }

    /** The requests for one znode. The client's event thread owns the fields from {@link #send} until the last reply. */
    private final class Visit {
        private final String path;
        private final int depth;
        private CountDownLatch answered = new CountDownLatch(0);
        private Code code = Code.OK;
        private Stat stat;
        private Content content = Content.NULL;
        private List<ACL> acl = List.of();
        private List<String> names;

        Visit(String path, int depth) {
            this.path = path;
            this.depth = depth;
        }

        boolean lacksChildren() {
            return isListing && names == null && depth < wanted.depthMax() && stat.getNumChildren() > 0;
        }

        void send() {
            if (stat != null) {
                answered = new CountDownLatch(1);
                list();
                return;
            }
            Detail detail = wanted.detail();
            // The features hide the stat of a stored znode at their path, so only a listing shows its children.
            boolean isFeatures = isListing && path.equals(ServerExtension.FEATURES);
            boolean lists = (listsAtOnce || isFeatures) && (watcherOrNull != null || depth < wanted.depthMax());
            // The permission to change an ACL suffices for getACL, so another request must show that the znode is
            // readable.
            boolean needsStat = !detail.hasData() && !lists;
            answered = new CountDownLatch(
                    (detail.hasData() || needsStat ? 1 : 0) + (detail.hasAcl() ? 1 : 0) + (lists ? 1 : 0));
            if (detail.hasData()) {
                zooKeeper.getData(
                        path,
                        watcherOrNull,
                        (rc, _, _, bytes, its) -> {
                            content = Content.ofNullable(bytes);
                            settle(rc, its);
                        },
                        null);
            } else if (needsStat) {
                zooKeeper.exists(path, watcherOrNull, (rc, _, _, its) -> settle(rc, its), null);
            }
            if (detail.hasAcl()) {
                zooKeeper.getACL(
                        path,
                        new Stat(),
                        (rc, _, _, list, its) -> {
                            acl = list == null ? List.of() : list;
                            settle(rc, its);
                        },
                        null);
            }
            if (lists) {
                list();
            }
        }

        private void list() {
            zooKeeper.getChildren(
                    path,
                    watcherOrNull,
                    (rc, _, _, children, its) -> {
                        names = children;
                        settle(rc, its);
                    },
                    null);
        }

        /** Keeps the first error and the first stat, which is the one that fits the data. */
        private void settle(int resultCode, Stat its) {
            code = code == Code.OK ? Code.get(resultCode) : code;
            stat = stat == null ? its : stat;
            answered.countDown();
        }
    }
}
