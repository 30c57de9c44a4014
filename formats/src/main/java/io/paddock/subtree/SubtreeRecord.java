package io.paddock.subtree;

import io.paddock.backupfile.SavedAclEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode in a page. It lacks the parts that the client has not asked for, or may not read.
 *
 * @param isListed whether the client may list its children
 * @param data null without {@code hasData}, and for a znode whose data is null
 */
@SuppressWarnings("ArrayRecordComponent") // a copy of each value would slow down an export
public record SubtreeRecord(
        String path,
        boolean isListed,
        @Nullable Stat stat,
        boolean hasData,
        byte @Nullable [] data,
        @Nullable List<SavedAclEntry> acl) {

    /**
     * ZooKeeper's stat, with the kind of the znode.
     *
     * @param owner the session of an ephemeral. For a container or a TTL znode, it has the value that ZooKeeper stores,
     *     whereas clients see 0
     */
    public record Stat(
            long czxid,
            long mzxid,
            long ctimeMs,
            long mtimeMs,
            int version,
            int cversion,
            int aversion,
            long owner,
            int dataLength,
            int numChildren,
            long pzxid) {}
}
