package io.paddock.provision.tree;

/**
 * The room that the hard limits of a subtree leave.
 *
 * @param serverPath the root of the subtree, including the chroot
 */
public record HardQuota(String serverPath, long znodesLeft, long bytesLeft) {
    /** Returns the room after a write. */
    public HardQuota after(long moreZnodes, long moreBytes) {
        return new HardQuota(serverPath, znodesLeft - moreZnodes, bytesLeft - moreBytes);
    }
}
