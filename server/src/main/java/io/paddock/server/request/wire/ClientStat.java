package io.paddock.server.request.wire;

/**
 * The stat of a znode as clients receive it.
 *
 * @param ctimeMs the time of its creation in ms since 1970
 * @param mtimeMs the time of the last change of its data, likewise
 * @param version the version of its data
 * @param cversion the version of its set of children
 * @param aversion the version of its ACL
 * @param ephemeralOwner the session of an ephemeral, otherwise 0
 */
public record ClientStat(
        long czxid,
        long mzxid,
        long ctimeMs,
        long mtimeMs,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {}
