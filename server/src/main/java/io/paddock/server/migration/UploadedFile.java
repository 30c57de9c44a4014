package io.paddock.server.migration;

import io.paddock.path.ZnodePath;
import io.paddock.store.StateStore;
import io.paddock.tree.Znode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * A file that an operator has uploaded into the tree, in parts: the children of {@link #ROOT}, whose names are
 * sequential numbers. Not thread-safe.
 */
final class UploadedFile extends InputStream {

    /** The parent of the parts. */
    static final String ROOT = ZnodePath.UPLOAD;

    private final StateStore store;
    private final int parts;
    private int next;
    private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);

    /**
     * Opens the upload with this number, which is the czxid of {@link #ROOT}.
     *
     * @param store the state; only the apply thread may read it like this
     * @throws IOException if there is no such upload
     */
    UploadedFile(StateStore store, long upload) throws IOException {
        this.store = store;
        Znode root = store.znode(ROOT);
        if (!root.exists() || root.stat().czxid() != upload) {
            throw new IOException("it was deleted");
        }
        parts = root.stat().numChildren();
    }

    /** Opens the next part if necessary. A missing part ends the file. */
    private boolean hasMore() {
        while (part.available() == 0 && next < parts) {
            String path = ZnodePath.withSuffix(ROOT + "/", next);
            next++;
            if (!store.znode(path).exists()) {
                return false;
            }
            part = new ByteArrayInputStream(store.data(path).array());
        }
        return part.available() > 0;
    }

    @Override
    public int read() {
        return hasMore() ? part.read() : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, target.length);
        return hasMore() ? part.read(target, offset, length) : -1;
    }

    @Override
    public int available() {
        return part.available();
    }
}
