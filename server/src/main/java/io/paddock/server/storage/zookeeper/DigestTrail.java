package io.paddock.server.storage.zookeeper;

/**
 * How a copy compares with the digests in ZooKeeper's log. They differ as long as the log repeats changes that the snapshot
 * has, so only the latest comparisons count.
 *
 * @param comparedZxid the last applied transaction with a digest, or -1
 * @param matchedZxid the last one whose digest the copy had, or -1
 */
public record DigestTrail(long comparedZxid, long matchedZxid) {
    /** Also the trail after a gap in the zxids, which may hide missing transactions. */
    static final DigestTrail NONE = new DigestTrail(-1, -1);

    DigestTrail after(long zxid, boolean matches) {
        return new DigestTrail(zxid, matches ? zxid : matchedZxid);
    }

    /** Returns whether the last digest differs, and so does each one after {@code zxid}. */
    public boolean differsAfter(long zxid) {
        return matchedZxid != comparedZxid && matchedZxid <= zxid;
    }

    /** Returns the result for people. */
    public String text() {
        if (comparedZxid < 0) {
            return "Not proved: the contents of the znodes, because the log has no digest. ZooKeeper writes one from 3.6 on.";
        }
        return matchedZxid < 0
                ? "Warning: " + difference() + "."
                : "Proved: the copy has the digest that ZooKeeper logged at " + ZooKeeperFolders.text(matchedZxid)
                        + ". Digests do not cover ACLs and sessions.";
    }

    /** Describes a failed comparison. */
    public String difference() {
        return "the copy lacks the digest that ZooKeeper logged at " + ZooKeeperFolders.text(comparedZxid);
    }
}
