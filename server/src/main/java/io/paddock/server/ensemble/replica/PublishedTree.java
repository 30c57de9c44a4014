package io.paddock.server.ensemble.replica;

import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;

/**
 * The tree as clients see it, for threads other than the apply thread. It may change between two calls. A thread that
 * was interrupted gets a {@link CancellationException}.
 */
public record PublishedTree(PublishedState state) implements CurrentTree {

    @Override
    public Znode znode(String path) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("this server is stopping");
        }
        return state.znode(path);
    }

    @Override
    public Bytes data(String path) {
        Optional<Bytes> found = Optional.empty();
        while (found.isEmpty()) {
            found = state.read(store -> load(store, path));
        }
        return found.get();
    }

    private Optional<Bytes> load(StateStore store, String path) {
        StateStore.Loaded loaded =
                store.load(Set.of(new ColdKey(ColdKey.Part.ZNODE, path), new ColdKey(ColdKey.Part.DATA, path)));
        state.lock().lockShared();
        try {
            return store.view(loaded).flatMap(view -> data(view, path));
        } finally {
            state.lock().unlockShared();
        }
    }

    private static Optional<Bytes> data(ReadView view, String path) {
        return view.znode(path).flatMap(znode -> znode.exists() ? view.data(path) : Optional.of(Bytes.EMPTY));
    }
}
