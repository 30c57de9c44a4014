package io.paddock.cluster.checker;

/**
 * A znode as it was read after all writes had ended.
 *
 * @param path the path
 * @param value the data, or an empty text if the znode has none
 * @param version the version of the data
 * @param czxid the transaction that created the znode
 * @param mzxid the transaction that last set the data
 * @param ephemeralOwner the session that owns the znode, or 0
 */
public record FinalNode(String path, String value, int version, long czxid, long mzxid, long ephemeralOwner) {}
