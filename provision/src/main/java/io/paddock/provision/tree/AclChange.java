package io.paddock.provision.tree;

import java.util.List;
import org.apache.zookeeper.data.ACL;

/**
 * A request that sets an ACL.
 *
 * @param version the version that the ACL must have, or -1 for any
 */
public record AclChange(String path, List<ACL> acl, int version) {}
