package io.paddock.provision.tree;

import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;

/**
 * Whether the server deletes a znode by itself, apart from the end of a session.
 *
 * @param ttlMs zero unless it is a TTL znode
 * @param isKnown false if the server or the source does not show it; a copy is then persistent
 */
public record ZnodeKind(CreateMode mode, long ttlMs, boolean isKnown) {
    public static final ZnodeKind UNKNOWN = new ZnodeKind(CreateMode.PERSISTENT, 0, false);
    public static final ZnodeKind PERSISTENT = new ZnodeKind(CreateMode.PERSISTENT, 0, true);
    public static final ZnodeKind CONTAINER = new ZnodeKind(CreateMode.CONTAINER, 0, true);

    /** A TTL has the lower five bytes of the owner field. */
    public static final long TTL_MS_MAX = (1L << 40) - 1;

    private static final String TTL = "ttl ";

    /** Returns the kind of a TTL znode. */
    public static ZnodeKind ofTtl(long ttlMs) {
        return new ZnodeKind(CreateMode.PERSISTENT_WITH_TTL, ttlMs, true);
    }

    /** Returns the kind for the owner field that a backup has for a znode without a session. */
    public static ZnodeKind ofOwner(long owner) {
        if (owner == Long.MIN_VALUE) {
            return CONTAINER;
        }
        return owner == 0 ? PERSISTENT : ofTtl(owner & TTL_MS_MAX);
    }

    /** Like {@link #ofOwner}, for a znode that may be ephemeral. A copy of an ephemeral would be persistent. */
    public static ZnodeKind ofAnyOwner(long owner) {
        boolean hasTtl = owner >>> (Long.SIZE - Byte.SIZE) == 0xff;
        return hasTtl || owner == Long.MIN_VALUE ? ofOwner(owner) : PERSISTENT;
    }

    /** The reverse of {@link #text}. Servers use the same words. */
    public static ZnodeKind parse(String text) {
        if (text.startsWith(TTL)) {
            return ofTtl(Long.parseLong(text.substring(TTL.length())));
        }
        return text.equals("container") ? CONTAINER : PERSISTENT;
    }

    /** Returns {@code persistent}, {@code container} or {@code ttl MILLISECONDS}. */
    public String text() {
        return mode.isTTL() ? TTL + ttlMs : mode.name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a copy stays until a client deletes it. */
    public boolean isPersistent() {
        return mode == CreateMode.PERSISTENT;
    }

    /** Returns the operation that creates such a znode. */
    public Op create(String path, Content content, List<ACL> acl) {
        return mode.isTTL()
                ? Op.create(path, content.bytesOrNull(), acl, mode, ttlMs)
                : Op.create(path, content.bytesOrNull(), acl, mode);
    }
}
