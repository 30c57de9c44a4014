package io.paddock.server.request.subtree;

import io.paddock.acl.AclEntry;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.util.List;
import java.util.Optional;

/**
 * A znode of a subtree, as far as the client may see it.
 *
 * @param isReadable whether the client may list its children. Otherwise, the subtree has none of its descendants
 * @param stat present if {@code exists} would return it, and then its owner field shows the kind; or if {@code acl} is
 *     present
 * @param data present if it was selected, and {@code getData} would return it
 * @param acl present if it was selected, and {@code getACL} would return it; masks hashes as that request does
 */
public record Member(
        String path, boolean isReadable, Optional<ZnodeStat> stat, Optional<Bytes> data, Optional<List<AclEntry>> acl) {

    private static final int ZNODE_BYTES = 100;
    private static final int ENTRY_BYTES = 32;

    /** Returns its approximate size, by which pages are limited. */
    public long bytes() {
        return ZNODE_BYTES + contentBytes();
    }

    /** Returns the approximate size of its path, data and ACL. */
    public long contentBytes() {
        long bytes = (long) path.length() + data.map(Bytes::length).orElse(0);
        for (AclEntry entry : acl.orElse(List.of())) {
            bytes += ENTRY_BYTES + entry.id().length();
        }
        return bytes;
    }
}
