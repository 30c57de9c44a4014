package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;

/**
 * The markers in a subtree and above it.
 *
 * <p>They list the znodes whose data came from a secret. This data must also not be printed without the source, for
 * example when znodes are deleted or compared with those of another ensemble.
 */
public final class Markers {
    private final Set<String> secrets = new TreeSet<>();
    private final List<String> unreadable = new ArrayList<>();
    private final Set<String> sources = new HashSet<>();
    private final Map<String, String> ownersByRoot = new HashMap<>();

    /** By the path of the marker, the nearest first. */
    private final Map<String, String> ownersAbove = new LinkedHashMap<>();

    private final Map<String, Marker> markersAbove = new HashMap<>();

    private Markers() {}

    /** Returns the markers among the given znodes. */
    public static Markers of(Collection<FetchedZnode> read) {
        return new Markers().andAmong(read);
    }

    /** Adds the markers among the given znodes. */
    public Markers andAmong(Collection<FetchedZnode> read) {
        for (FetchedZnode znode : read) {
            if (ZnodePaths.name(znode.path()).equals(Marker.NAME)
                    || Marker.outside(znode).isPresent()) {
                add(znode.path(), znode.content());
            }
        }
        return this;
    }

    /** Adds the markers above a path. One that this client may not read still has an owner. */
    public Markers andAbove(Tree tree, String root) throws KeeperException, InterruptedException {
        String path = root;
        while (!path.equals("/")) {
            path = ZnodePaths.parent(path);
            String marker = ZnodePaths.child(path, Marker.NAME);
            try {
                add(marker, tree.data(marker))
                        .filter(found -> !isUnclaimed(marker, found.ownership(), root))
                        .ifPresent(found -> {
                            ownersAbove.put(marker, found.source());
                            markersAbove.put(marker, found);
                        });
            } catch (KeeperException.NoNodeException noOwner) {
                // A marker may follow further up.
            } catch (KeeperException.NoAuthException closed) {
                unreadable.add(marker);
                ownersAbove.put(marker, "(hidden by the ACL of " + marker + ")");
            }
        }
        return this;
    }

    /** An apply with a forgotten root leaves a marker at the top, which must not claim the subtrees of others. */
    private static boolean isUnclaimed(String marker, Ownership ownership, String root) {
        return ZnodePaths.parent(marker).equals("/")
                && ownership.isPartial()
                && !ownership.children().contains(Ownership.childOf("/", root));
    }

    /** Adds a marker with any name. */
    public Markers and(FetchedZnode marker) {
        add(marker.path(), marker.content());
        return this;
    }

    /** Returns whether one of the markers names this source. */
    boolean hasSource(String name) {
        return sources.contains(name);
    }

    /** Returns the name of the source that has this root. */
    public Optional<String> ownerOf(String root) {
        return Optional.ofNullable(ownersByRoot.get(root));
    }

    /** Returns the znodes whose data must not be printed. */
    public List<String> secrets() {
        return List.copyOf(secrets);
    }

    /** Returns whether the data of this znode must not be printed. */
    public boolean isSecret(String path) {
        return secrets.contains(path);
    }

    /** Returns the source that owns the nearest subtree which contains the root. */
    Optional<String> ownerAbove() {
        return ownersAbove.values().stream().findFirst();
    }

    /** Returns the marker of that source, if this client may read it. */
    Optional<Marker> markerAbove() {
        return ownersAbove.keySet().stream().findFirst().map(markersAbove::get);
    }

    /** Returns the root of that subtree. */
    Optional<String> rootAbove() {
        return ownersAbove.keySet().stream().findFirst().map(ZnodePaths::parent);
    }

    /** Returns the paths of the markers whose secrets are unknown, because this client may not read them. */
    public List<String> unreadable() {
        return List.copyOf(unreadable);
    }

    private Optional<Marker> add(String path, Content content) {
        try {
            Marker marker = Marker.read(path, content);
            sources.add(marker.source());
            ownersByRoot.put(marker.rootAt(path), marker.source());
            for (String relative : marker.secrets()) {
                secrets.add(ZnodePaths.under(marker.rootAt(path), relative));
            }
            return Optional.of(marker);
        } catch (ShellFailure notAMarker) {
            // An unrelated znode with the same name.
            return Optional.empty();
        }
    }
}
