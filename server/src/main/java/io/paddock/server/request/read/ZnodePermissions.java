package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/** Finds out what the ACL of a znode permits a client, without a session. Thread-safe; may wait for the disk. */
public final class ZnodePermissions {

    private final PublishedState state;

    public ZnodePermissions(PublishedState state) {
        this.state = state;
    }

    /** Returns the bits of {@link Permission} that the identities have, or nothing if the znode does not exist. */
    public OptionalInt of(String path, List<Identity> identities) {
        Znode znode = state.read(store -> read(store, path));
        if (!znode.exists()) {
            return OptionalInt.empty();
        }
        int granted = 0;
        for (int bit = 1; bit <= Permission.ALL; bit <<= 1) {
            granted |= AccessCheck.allows(znode.acl(), bit, identities) ? bit : 0;
        }
        return OptionalInt.of(granted);
    }

    /** Returns the stat as it is stored, or nothing if the znode does not exist. Checks no ACL. */
    public Optional<ZnodeStat> stat(String path) {
        Znode znode = state.read(store -> read(store, path));
        return znode.exists() ? Optional.of(znode.stat()) : Optional.empty();
    }

    private Znode read(StateStore store, String path) {
        Optional<Znode> found = find(path, () -> Optional.of(store.view()));
        while (found.isEmpty()) {
            StateStore.Loaded loaded = store.load(Set.of(new ColdKey(ColdKey.Part.ZNODE, path)));
            found = find(path, () -> store.view(loaded));
        }
        return found.get();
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
