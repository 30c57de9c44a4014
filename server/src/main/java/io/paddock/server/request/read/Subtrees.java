package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.FrozenTree;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a znode and its descendants as of one transaction, as far as a client may. Thread-safe; waits for the disk. */
public final class Subtrees {
    /** The limit for the znodes of a subtree, including those that the client may not see. */
    public static final int ZNODES_MAX = 10_000;

    /** The limit for their paths, data and ACLs. */
    public static final int BYTES_MAX = 4 << 20;

    private final PublishedState state;

    public Subtrees(PublishedState state) {
        this.state = state;
    }

    /**
     * A znode of a subtree.
     *
     * @param znode nothing if the client may not read it
     * @param data null if the client may not read it
     */
    public record Member(String path, Optional<Znode> znode, Bytes data) {}

    /**
     * A subtree.
     *
     * @param members parents before their children; empty if the root does not exist
     * @param isWhole false if the subtree exceeds a limit
     */
    public record Subtree(long zxid, List<Member> members, boolean isWhole) {}

    /** Returns the znodes that a client with these identities could find by listing children, from {@code root} on. */
    public Subtree read(String root, List<Identity> identities) {
        return state.read(store -> {
            Walk walk = new Walk(root, identities);
            try (FrozenTree tree = store.freeze()) {
                tree.readSubtree(root, walk);
                return new Subtree(tree.position().zxid(), walk.members, walk.fits());
            }
        });
    }

    private static final class Walk implements FrozenTree.Taker {
        private final String root;
        private final List<Identity> identities;
        private final List<Member> members = new ArrayList<>();
        private final Set<String> readable = new HashSet<>();
        private int znodes;
        private long bytes;

        Walk(String root, List<Identity> identities) {
            this.root = root;
            this.identities = identities;
        }

        @Override
        public boolean take(String path, Znode znode, Bytes data) {
            znodes++;
            bytes += path.length() + data.length() + znode.acl().heapBytes();
            if (!path.equals(root) && (!readable.contains(ZnodePath.parentOf(path)) || path.equals(ZnodePath.RULES))) {
                return fits();
            }
            if (AccessCheck.allows(znode.acl(), Permission.READ, identities)) {
                readable.add(path);
                members.add(new Member(path, Optional.of(znode), data));
            } else {
                members.add(new Member(path, Optional.empty(), Bytes.NULL));
            }
            return fits() && !readable.isEmpty();
        }

        boolean fits() {
            return znodes <= ZNODES_MAX && bytes <= BYTES_MAX;
        }
    }
}
