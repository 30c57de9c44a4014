package io.paddock.server.ensemble.replica;

import io.paddock.path.ZnodePath;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.concurrent.CancellationException;

/**
 * A changing tree that returns no part of an upload that is newer than a version. So a reader cannot mix the bytes of two
 * versions; it gets a {@link CancellationException}.
 */
public record UnchangedUpload(CurrentTree tree, long version) implements CurrentTree {

    static CancellationException changed() {
        return new CancellationException("the upload was changed or deleted");
    }

    @Override
    public Znode znode(String path) {
        return tree.znode(path);
    }

    @Override
    public Bytes data(String path) {
        Bytes data = tree.data(path);
        Znode after = tree.znode(path);
        if (ZnodePath.isWithin(path, ZnodePath.UPLOAD)
                && (!after.exists() || after.stat().mzxid() > version)) {
            throw changed();
        }
        return data;
    }
}
