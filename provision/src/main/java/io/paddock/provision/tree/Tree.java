package io.paddock.provision.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Stat;

/**
 * The znodes of an ensemble as one user sees them, below the user's chroot. Provisioning reads and writes only through
 * this interface. A failure has the code that ZooKeeper's protocol has for it.
 */
public interface Tree {
    /** Reads many znodes. The results are by path, in the order of {@link ZnodePaths#ORDER}. */
    interface Reader {
        /** Returns the znodes of those subtrees that exist. */
        NavigableMap<String, FetchedZnode> readSubtrees(Collection<String> roots)
                throws KeeperException, InterruptedException;

        /** Returns those of the znodes that exist, without their children. */
        NavigableMap<String, FetchedZnode> readEach(Collection<String> paths)
                throws KeeperException, InterruptedException;
    }

    /** Returns a reader of data, ACLs and kinds, which skips unwanted subtrees and reports how many znodes it has read. */
    Reader reader(Predicate<String> isWanted, IntConsumer progress);

    /** Returns a reader that leaves the data and the ACLs empty. */
    Reader statReader();

    /** Returns the data of a znode. */
    Content data(String path) throws KeeperException, InterruptedException;

    /** Returns the ACL of a znode, and fills in its stat. */
    List<ACL> getACL(String path, Stat stat) throws KeeperException, InterruptedException;

    /** Replaces the ACL of a znode, if the ACL has this version. */
    void setACL(String path, List<ACL> acl, int version) throws KeeperException, InterruptedException;

    /**
     * Sends changes of ACLs, if possible without waiting between them, and returns the outcome of each. One that fails
     * does not stop the others.
     */
    default List<KeeperException.Code> setAcls(List<AclChange> changes) throws InterruptedException {
        List<KeeperException.Code> outcomes = new ArrayList<>();
        for (AclChange change : changes) {
            try {
                setACL(change.path(), change.acl(), change.version());
                outcomes.add(KeeperException.Code.OK);
            } catch (KeeperException failed) {
                outcomes.add(failed.code());
            }
        }
        return outcomes;
    }

    /** Makes all of these changes or none. A failure has the result of each. */
    void multi(List<Op> ops) throws KeeperException, InterruptedException;

    /** Returns the identities of the user. */
    List<ClientInfo> whoAmI() throws InterruptedException;

    /** Returns whether the server accepts a write of so many bytes of data. */
    boolean isWriteAllowed(int bytes);

    /** Returns the features of the server by name, or none if it is not Paddock. */
    Map<String, String> features() throws KeeperException, InterruptedException;

    /** Returns whether the server accepts {@link #raising}. */
    boolean raisesSequences() throws KeeperException, InterruptedException;

    /** Returns the part of a transaction that raises the number of a znode's next sequential child. */
    Op raising(String path, int next);

    /** Returns whether the server announces that it rejects writes beyond a hard quota. */
    boolean enforcesQuotas() throws KeeperException, InterruptedException;

    /** Returns the readable hard quotas of these paths. The nearest one above the chroot has the path "/". */
    Map<String, HardQuota> quotas(Set<String> paths) throws KeeperException, InterruptedException;

    /** Returns whether the server has access rules. */
    boolean hasAccessRules() throws KeeperException, InterruptedException;

    /** Returns whether the server has access rules, and they grant the user nothing on a {@link #serverPath}. */
    boolean liesBeyondGrants(String serverPath) throws KeeperException, InterruptedException;

    /** Returns the path on the server for one below the chroot. */
    String serverPath(String path);

    /** Reads below {@code /zookeeper/paddock}, whatever the chroot. */
    byte[] readReserved(String request) throws KeeperException, InterruptedException;

    /** Returns the identity of the ensemble. Its first landmarks are this znode and those above it. */
    EnsembleIdentity identity(String root) throws KeeperException, InterruptedException;

    /** Returns whether an identity that was read from this tree still fits it. */
    boolean stillHas(EnsembleIdentity identity) throws KeeperException, InterruptedException;
}
