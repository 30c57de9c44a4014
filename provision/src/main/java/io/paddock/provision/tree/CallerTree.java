package io.paddock.provision.tree;

import java.util.List;
import org.apache.zookeeper.data.Id;

/** The tree that a server offers to the planner on behalf of one of its callers. */
public interface CallerTree extends Tree {
    /** Returns the identities that {@code auth} in an ACL stands for. */
    List<Id> identities();

    /** Returns the size up to which the planner may fill a transaction. */
    int transactionBytesMax();
}
