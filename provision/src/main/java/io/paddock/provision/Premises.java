package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** The znodes that a plan has read and depends on, each with a stamp that changes when the znode does. */
final class Premises {
    private static final String ABSENT = "absent";

    private Premises() {}

    /**
     * Returns the stamps by path. Locks, and the znodes of others that the plan neither names nor prunes, have none.
     *
     * @param named the paths in the source
     */
    static Map<String, String> of(
            Tree tree, Scope scope, Collection<String> named, NavigableMap<String, FetchedZnode> actual)
            throws KeeperException, InterruptedException {
        Map<String, String> stamps = new TreeMap<>();
        Set<String> otherRoots = new HashSet<>();
        for (FetchedZnode znode : actual.values()) {
            if (znode.path().endsWith("/" + Marker.NAME) && !znode.path().equals(scope.usualMarker())) {
                otherRoots.add(ZnodePaths.parent(znode.path()));
                // The applies of that source change only its own subtree.
                stamps.put(znode.path(), identity(znode.stat()));
            }
        }
        Set<String> paths = new HashSet<>(named);
        paths.addAll(List.of(scope.root(), scope.marker(), scope.usualMarker()));
        if (scope.isPruning()) {
            actual.values().stream()
                    .filter(znode -> !znode.isEphemeral())
                    .map(FetchedZnode::path)
                    .filter(path -> ZnodePaths.innermost(otherRoots, path).isEmpty())
                    .forEach(paths::add);
        }
        for (String path : paths) {
            FetchedZnode znode = actual.get(path);
            stamps.put(path, znode == null ? ABSENT : stamp(znode.stat()));
        }
        addAbove(tree, scope.root(), stamps);
        return stamps;
    }

    /** These show a new owner above, and another ensemble behind the same address. */
    private static void addAbove(Tree tree, String root, Map<String, String> stamps)
            throws KeeperException, InterruptedException {
        String path = root;
        while (!path.equals("/")) {
            path = ZnodePaths.parent(path);
            for (String above : List.of(path, ZnodePaths.child(path, Marker.NAME))) {
                Optional<FetchedZnode> znode = Apply.withoutData(tree, above);
                stamps.put(above, znode.map(found -> identity(found.stat())).orElse(ABSENT));
            }
        }
    }

    /** Returns the paths to stamp again for a comparison with these stamps. */
    static List<String> named(Scope scope, Map<String, String> stamps) {
        return stamps.keySet().stream()
                .filter(path -> ZnodePaths.isWithin(scope.root(), path) && !Marker.isWithinOne(path))
                .toList();
    }

    /** Fails with the first znode that differs. A missing parent may have been created for a neighbour. */
    static void requireEqual(String root, Map<String, String> saved, Map<String, String> now) {
        Set<String> paths = new TreeSet<>(saved.keySet());
        paths.addAll(now.keySet());
        paths.removeIf(path -> saved.getOrDefault(path, ABSENT).equals(now.getOrDefault(path, ABSENT))
                || (ABSENT.equals(saved.get(path))
                        && !path.equals(root)
                        && ZnodePaths.isWithin(/* root= */ path, /* path= */ root)));
        if (!paths.isEmpty()) {
            String first = paths.stream()
                    .filter(path -> !Marker.isWithinOne(path))
                    .findFirst()
                    .orElse(paths.iterator().next());
            throw ShellFailure.overtaken("The plan is out of date: " + first
                    + (paths.size() == 1 ? " has" : " and " + (paths.size() - 1) + " more have")
                    + " changed since it was made; nothing was changed. Plan again.");
        }
    }

    private static String stamp(Stat stat) {
        return identity(stat) + " " + Long.toHexString(stat.getMzxid()) + " " + stat.getAversion();
    }

    private static String identity(Stat stat) {
        return Long.toHexString(stat.getCzxid()) + " " + stat.getCtime();
    }
}
