package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SavedZnode;
import io.paddock.path.ZnodePath;
import io.paddock.server.process.Progress;
import io.paddock.tree.Znode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A file that an operator has uploaded into the tree, in parts: the children of {@link ZnodePath#UPLOAD}, whose names are
 * sequential numbers. Not thread-safe.
 */
public final class UploadedFile extends InputStream {

    /** The number and the version of an upload that does not exist. */
    public static final long NONE = -1;

    private final CurrentTree tree;
    private final int parts;
    private final Progress progress = new Progress("reading the uploaded backup", "parts");
    private int next;
    private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);

    /** Opens the current upload. The file is empty if there is none. */
    UploadedFile(CurrentTree tree) {
        this.tree = tree;
        parts = tree.znode(ZnodePath.UPLOAD).stat().numChildren();
    }

    /** Returns the number of the current upload, which is the czxid of its root, or {@link #NONE}. */
    public static long number(CurrentTree tree) {
        Znode root = tree.znode(ZnodePath.UPLOAD);
        return root.exists() ? root.stat().czxid() : NONE;
    }

    /** Returns the zxid of the last change of the current upload, which identifies its bytes, or {@link #NONE}. */
    public static long version(CurrentTree tree) {
        Znode root = tree.znode(ZnodePath.UPLOAD);
        if (!root.exists()) {
            return NONE;
        }
        long version = root.stat().pzxid();
        for (int number = 0; number < root.stat().numChildren(); number++) {
            version = Math.max(version, tree.znode(pathOf(number)).stat().mzxid());
        }
        return version;
    }

    /** Returns the path of a part. The first one has the number 0. */
    public static String pathOf(int part) {
        return ZnodePath.withSuffix(ZnodePath.UPLOAD + "/", part);
    }

    /** Returns a subtree of the current upload, which must be verified. */
    public static List<SavedZnode> subtreeAt(String root, CurrentTree tree) throws IOException {
        List<SavedZnode> found = new ArrayList<>();
        try (BackupReader backup = new BackupReader(new UploadedFile(tree), ReadingRules.ANY_SIZE)) {
            backup.read(znode -> {
                if (ZnodePath.isWithin(znode.path(), root)) {
                    found.add(znode);
                }
            });
        }
        return found;
    }

    /** Opens the next part if necessary. A missing part ends the file. */
    private boolean hasMore() {
        while (part.available() == 0 && next < parts) {
            String path = pathOf(next);
            progress.reach(next, parts);
            next++;
            if (!tree.znode(path).exists()) {
                return false;
            }
            part = new ByteArrayInputStream(tree.data(path).array());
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
