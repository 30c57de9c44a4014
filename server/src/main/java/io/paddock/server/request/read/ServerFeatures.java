package io.paddock.server.request.read;

import io.paddock.acl.Acl;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Describes this server's features beyond ZooKeeper as the znode {@value #PATH}. Every client can read it, but it
 * appears in no listing. It is not part of the tree: no replica stores it, and no digest includes it. Data of an earlier
 * release or of ZooKeeper may contain a znode with this path. Then only getData and exists return the description, so
 * that an operator can list and delete that znode.
 *
 * <p>A path works with every existing client, whereas ZooKeeper closes the connection at an unknown request type. A real
 * znode could not describe the settings of one server. At the paths of ClickHouse's Keeper, the description would make
 * ClickHouse send Keeper's own requests.
 *
 * <p>Thread-safe.
 */
public final class ServerFeatures {

    /** The path of the description. */
    public static final String PATH = OperatorPaths.ROOT;

    /** The feature with the limit for the deletion of a subtree. */
    public static final String TREE_ZNODES = "delete.tree.znodes";

    private final Supplier<SortedMap<String, String>> features;

    /** @param features returns the features and their current values by name; must not block */
    public ServerFeatures(Supplier<SortedMap<String, String>> features) {
        this.features = features;
    }

    /** Returns the stat that clients get for data that is not part of the tree. */
    public static ZnodeStat statOf(Bytes data) {
        return new ZnodeStat(0, 0, 0, 0, 0, 0, 0, 0, 0, data.length(), 0);
    }

    /** Returns {@code found}, or the description if {@code found} does not exist and the path matches. */
    Znode orAt(String path, Znode found) {
        return isAt(path, found) ? znode(found) : found;
    }

    /** Returns the description if the path matches, otherwise {@code found}. */
    Znode overAt(String path, Znode found) {
        return path.equals(PATH) ? znode(found) : found;
    }

    /** Returns whether a listing of the path is that of the description. */
    boolean isAt(String path, Znode found) {
        return !found.exists() && path.equals(PATH);
    }

    /**
     * Returns a line {@code name=value} for each feature, ordered by name.
     *
     * @param found the znode of the tree at this path. Unless it is the read-only parent of the client limits, clients
     *     must not rely on deleting subtrees if it exists
     */
    Bytes data(Znode found) {
        StringBuilder text = new StringBuilder();
        boolean isForeign = found.exists() && !found.acl().equals(Acl.READ_ONLY);
        features.get().forEach((name, value) -> {
            if (!(isForeign && name.equals(TREE_ZNODES))) {
                text.append(name).append('=').append(value).append('\n');
            }
        });
        return Bytes.of(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private Znode znode(Znode found) {
        return new Znode(statOf(data(found)), Acl.READ_ONLY, 0);
    }
}
