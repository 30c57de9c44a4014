package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Finds out what the ACL of a znode and the access rules permit a client, without a session. Thread-safe; may wait for the disk. */
public final class ZnodePermissions {

    /** A virtual thread keeps its carrier while it reads the disk, but not while it waits for one of these loads. */
    public static final int LOADS_MAX = 8;

    private final Semaphore loads = new Semaphore(LOADS_MAX, true);
    private final PublishedState state;
    private final AccessControl rules;

    public ZnodePermissions(PublishedState state, AccessControl rules) {
        this.rules = rules;
        this.state = state;
    }

    /** Returns the bits of {@link Permission} that the identities have, or nothing if they may know that the
     * znode does not exist. */
    public OptionalInt of(String path, List<Identity> identities) {
        ClientAccess access = rules.of(identities);
        if (access.isEnforced() && !access.seesStatOf(path) && access.grantedOn(path) == 0) {
            return OptionalInt.of(0);
        }
        Znode znode = state.read(store -> read(store, path));
        return znode.exists()
                ? OptionalInt.of(AccessCheck.granted(znode.acl(), identities) & access.effectiveOn(path))
                : OptionalInt.empty();
    }

    /** Returns whether the ACL of a znode lets everybody read it. */
    public boolean isPublic(String path) {
        Znode znode = state.read(store -> read(store, path));
        return znode.exists() && AccessCheck.allows(znode.acl(), Permission.READ, List.of());
    }

    /** Returns the stat as it is stored, or nothing if the znode does not exist. Checks no ACL. */
    public Optional<ZnodeStat> stat(String path) {
        Znode znode = state.read(store -> read(store, path));
        return znode.exists() ? Optional.of(znode.stat()) : Optional.empty();
    }

    private Znode read(StateStore store, String path) {
        Optional<Znode> found = find(path, () -> Optional.of(store.view()));
        while (found.isEmpty()) {
            StateStore.Loaded loaded = load(store, path);
            found = find(path, () -> store.view(loaded));
        }
        return found.get();
    }

    private StateStore.Loaded load(StateStore store, String path) {
        loads.acquireUninterruptibly();
        try {
            return store.load(Set.of(new ColdKey(ColdKey.Part.ZNODE, path)));
        } finally {
            loads.release();
        }
    }

    /** Returns nothing if the znode was not loaded or is out of date. */
    private Optional<Znode> find(String path, Supplier<Optional<ReadView>> views) {
        state.lock().lockShared();
        try {
            return views.get().flatMap(view -> view.znode(path));
        } finally {
            state.lock().unlockShared();
        }
    }
}
