package io.paddock.server.admin.clients;

import io.paddock.acl.Acl;
import io.paddock.command.Command;
import io.paddock.path.ZnodePath;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The client limits in the tree, including expired ones. Their znode and its parent exist only while there are any.
 *
 * @param parent the znode at {@link OperatorPaths#ROOT}, whose ACL prevents the deletion of the other
 */
record StoredLimits(Znode parent, Znode znode, List<ClientLimit> all) {
    private static final String PATH = ZnodePath.CLIENT_LIMITS;
    private static final Set<ColdKey> KEYS = Set.of(
            new ColdKey(ColdKey.Part.ZNODE, OperatorPaths.ROOT),
            new ColdKey(ColdKey.Part.ZNODE, PATH),
            new ColdKey(ColdKey.Part.DATA, PATH));

    /** Reads them without the publish lock. May wait for the disk. */
    static StoredLimits read(PublishedState state) {
        Optional<StoredLimits> found = Optional.empty();
        while (found.isEmpty()) {
            found = state.read(store -> load(state, store));
        }
        return found.get();
    }

    private static Optional<StoredLimits> load(PublishedState state, StateStore store) {
        StateStore.Loaded loaded = store.load(KEYS);
        state.lock().lockShared();
        try {
            return store.view(loaded).flatMap(StoredLimits::in);
        } finally {
            state.lock().unlockShared();
        }
    }

    private static Optional<StoredLimits> in(ReadView view) {
        Optional<Znode> parent = view.znode(OperatorPaths.ROOT);
        Optional<Znode> znode = view.znode(PATH);
        Optional<Bytes> data = znode.flatMap(found -> found.exists() ? view.data(PATH) : Optional.of(Bytes.NULL));
        if (parent.isEmpty() || znode.isEmpty() || data.isEmpty()) {
            return Optional.empty();
        }
        String text = data.get().isNull() ? "" : new String(data.get().array(), StandardCharsets.UTF_8);
        return Optional.of(new StoredLimits(parent.get(), znode.get(), ClientLimit.decode(text)));
    }

    List<ClientLimit> inForce(long nowMs) {
        return all.stream().filter(limit -> limit.isInForce(nowMs)).toList();
    }

    /** Returns whether data of ZooKeeper or of an early release has its own znode in the place of the parent. */
    boolean isPathTaken() {
        return parent.exists() && !znode.exists() && !parent.acl().equals(Acl.READ_ONLY);
    }

    /** Returns the transaction that stores other limits. It fails if these have changed meanwhile. */
    Command replacedBy(List<ClientLimit> limits) {
        Bytes data = Bytes.of(ClientLimit.encode(limits).getBytes(StandardCharsets.UTF_8));
        List<Command> steps = new ArrayList<>();
        if (!parent.exists()) {
            steps.add(creation(OperatorPaths.ROOT, Bytes.EMPTY));
        }
        if (!znode.exists()) {
            steps.add(creation(PATH, data));
        } else if (limits.isEmpty() && znode.stat().numChildren() == 0) {
            steps.add(new Command.Delete(PATH, znode.stat().version()));
            if (parent.stat().numChildren() == 1) {
                steps.add(new Command.Delete(OperatorPaths.ROOT, parent.stat().version()));
            }
        } else {
            steps.add(new Command.SetData(PATH, data, znode.stat().version()));
        }
        return new Command.Multi(steps);
    }

    /** A znode that nobody may read would make every walk through the whole tree fail. */
    private static Command creation(String path, Bytes data) {
        return new Command.Create(Command.CreateForm.CREATE, path, data, Acl.READ_ONLY.entries(), 0, 0);
    }
}
