package io.paddock.provision.tree;

import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import java.util.List;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** Converts the znodes of a backup, or of a server's past. */
public final class SavedZnodes {
    private SavedZnodes() {}

    /** Returns a znode with the stat that a client would have got. */
    public static FetchedZnode fetched(String path, SavedZnode saved, int children) {
        SavedStat of = saved.stat();
        long owner = of.owner();
        Stat stat = new Stat(
                of.czxid(),
                of.mzxid(),
                of.ctimeMs(),
                of.mtimeMs(),
                of.version(),
                2 * of.childCreates() - children,
                of.aversion(),
                saved.isEphemeral() ? owner : 0,
                saved.length(),
                children,
                of.pzxid());
        List<ACL> acl = saved.acl().stream()
                .map(entry -> new ACL(entry.permissions(), new Id(entry.scheme(), entry.id())))
                .toList();
        return new FetchedZnode(
                path,
                Content.ofNullable(saved.data()),
                acl,
                stat,
                saved.isEphemeral() ? ZnodeKind.UNKNOWN : ZnodeKind.ofOwner(owner));
    }
}
