package io.paddock.tree;

/**
 * The metadata of a znode except for its ACL.
 *
 * <p>Clients see two fields in another form. {@code childCreates} counts the children ever created, which numbers
 * sequential znodes; clients see {@link #cversion()}. {@code owner} also marks containers and TTL znodes, see {@link
 * ZnodeOwner}; clients see {@link #ephemeralOwner()}.
 *
 * @param czxid the zxid of its creation
 * @param mzxid the zxid of the last change of its data
 * @param pzxid the zxid of the last change of its set of children
 * @param ctimeMs the time of its creation in ms since 1970, by the leader's clock
 * @param mtimeMs the time of the last change of its data, likewise
 * @param version the number of changes of its data
 * @param childCreates the number of children ever created; overflows like an int
 * @param aversion the number of changes of its ACL
 * @param owner see {@link ZnodeOwner}
 * @param dataLength the length of its data in bytes, 0 for null
 * @param numChildren the current number of children
 */
public record ZnodeStat(
        long czxid,
        long mzxid,
        long pzxid,
        long ctimeMs,
        long mtimeMs,
        int version,
        int childCreates,
        int aversion,
        long owner,
        int dataLength,
        int numChildren) {

    /**
     * Returns the cversion for clients. Like ZooKeeper 3.9.5, this is twice the number of created children minus the
     * current number.
     */
    public int cversion() {
        return childCreates * 2 - numChildren;
    }

    /** Returns the ephemeralOwner for clients: the session of an ephemeral, otherwise 0. */
    public long ephemeralOwner() {
        return ZnodeOwner.kindOf(owner) == ZnodeOwner.Kind.EPHEMERAL ? owner : 0;
    }

    /** Returns a copy after a change of the data in the transaction {@code zxid} at {@code nowMs}. */
    public ZnodeStat withData(int length, int newVersion, long zxid, long nowMs) {
        return new ZnodeStat(
                czxid, zxid, pzxid, ctimeMs, nowMs, newVersion, childCreates, aversion, owner, length, numChildren);
    }

    /** Returns a copy after a change of the ACL. */
    public ZnodeStat withAclVersion(int newAversion) {
        return new ZnodeStat(
                czxid,
                mzxid,
                pzxid,
                ctimeMs,
                mtimeMs,
                version,
                childCreates,
                newAversion,
                owner,
                dataLength,
                numChildren);
    }

    /** Returns a copy after the creation of a child in the transaction {@code zxid}. */
    public ZnodeStat withChildCreated(long zxid) {
        return withChildren(childCreates + 1, numChildren + 1, zxid);
    }

    /** Returns a copy after the deletion of {@code count} children in the transaction {@code zxid}. */
    public ZnodeStat withChildrenDeleted(int count, long zxid) {
        return withChildren(childCreates, numChildren - count, zxid);
    }

    /** Returns a copy with another number of children, which changed last in the transaction {@code zxid}. */
    public ZnodeStat withChildren(int children, long zxid) {
        return withChildren(childCreates, children, zxid);
    }

    /** Like {@link #withChildren(int, long)}, with another number of children ever created. */
    public ZnodeStat withChildren(int creates, int children, long zxid) {
        return new ZnodeStat(
                czxid, mzxid, zxid, ctimeMs, mtimeMs, version, creates, aversion, owner, dataLength, children);
    }
}
