package io.paddock.server.request.pipeline;

import io.paddock.compact.Texts;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** A view that records what one attempt at a read looks up. Only for the thread of that attempt. */
final class RecordingView implements ReadView {

    private final ReadView view;
    private final List<ColdKey> keys = new ArrayList<>();

    RecordingView(ReadView view) {
        this.view = view;
    }

    /** Returns all records that were looked up, whether or not they were in memory. */
    UnloadedRecords lookups() {
        return UnloadedRecords.of(new HashSet<>(keys));
    }

    @Override
    public Optional<Znode> znode(String path) {
        keys.add(new ColdKey(ColdKey.Part.ZNODE, path));
        return view.znode(path);
    }

    @Override
    public Optional<Bytes> data(String path) {
        keys.add(new ColdKey(ColdKey.Part.DATA, path));
        return view.data(path);
    }

    /** Records only the znode, because the caller has not reserved memory for the data yet. */
    @Override
    public Optional<Content> content(String path) {
        keys.add(new ColdKey(ColdKey.Part.ZNODE, path));
        return view.content(path);
    }

    @Override
    public Optional<Texts> children(String path) {
        keys.add(new ColdKey(ColdKey.Part.CHILDREN, path));
        return view.children(path);
    }
}
