package io.paddock.server.migration;

/**
 * Identifies a state with which Paddock may begin.
 *
 * @param epoch the current epoch of the ZooKeeper whose history it is
 * @param zxid the last transaction of that history
 * @param timeMs the time of that transaction
 * @param digest the digest of the state
 */
public record StateId(long epoch, long zxid, long timeMs, long digest) {

    /** Returns the zxid of the state: the beginning of the next epoch, as after an election. */
    public long firstZxid() {
        return (epoch + 1) << Integer.SIZE;
    }

    /** Returns whether the same transaction has led to another tree. */
    boolean contradicts(StateId other) {
        return zxid == other.zxid && digest != other.digest;
    }
}
