package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.server.security.auth.InheritedPasswords;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.session.SessionTable;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Builds ZooKeeper's tree and sessions in a store. Only sessions, the paths of ephemerals and quotas stay on the heap.
 *
 * <p>ZooKeeper writes a snapshot while the tree changes, so the snapshot may already contain some effects of the
 * transactions that follow. Applying those again leads to the same tree. Not thread-safe.
 */
final class StoredTree implements TreeSink {

    private static final int SERVER_SHIFT = 56;
    private static final int SERVER_MAX = 254;

    private final StateBuilder state;
    private final SessionTable sessions = new SessionTable();
    private final QuotaUsages quotas;
    private final TreeDigest digest = new TreeDigest();
    private final Set<String> withoutAcl = new TreeSet<>();
    private boolean hasAddedConfig;

    /** The parent of the last znodes of the snapshot, and how many of them its stat does not count yet. */
    private String group = "";

    private int uncounted;

    StoredTree(StateBuilder state) {
        this.state = state;
        this.quotas = new QuotaUsages(state);
    }

    boolean hasDigest(long logged) {
        return digest.matches(logged);
    }

    boolean hasAddedConfig() {
        return hasAddedConfig;
    }

    /** Returns the znodes whose ACL neither the snapshot nor the log has supplied. */
    Set<String> withoutAcl() {
        return withoutAcl;
    }

    @Override
    public void lacksAcl(String path) {
        withoutAcl.add(path);
    }

    int sessions() {
        return sessions.size();
    }

    @Override
    public void restore(String path, byte[] data, Acl acl, StatPersisted stat) {
        if (!ZnodePath.isRoot(path)) {
            countChild(path);
        }
        if (path.equals(ZnodePath.CONFIG)) {
            addConfig(acl, stat.getAversion(), stat.getCversion(), stat.getPzxid());
            return;
        }
        Bytes bytes = bytesOf(data);
        add(
                path,
                new ZnodeStat(
                        stat.getCzxid(),
                        stat.getMzxid(),
                        stat.getPzxid(),
                        stat.getCtime(),
                        stat.getMtime(),
                        stat.getVersion(),
                        stat.getCversion(),
                        stat.getAversion(),
                        stat.getEphemeralOwner(),
                        bytes.length(),
                        0),
                acl,
                bytes);
    }

    /** Each ZooKeeper writes this znode by itself, at its own time. Paddock's leader writes it again. */
    private void addConfig(Acl acl, int aversion, int creates, long pzxid) {
        add(ZnodePath.CONFIG, new ZnodeStat(0, 0, pzxid, 0, 0, 0, creates, aversion, 0, 0, 0), acl, Bytes.EMPTY);
    }

    private void countChild(String path) {
        if (!group.isEmpty() && ZnodePath.isChild(path, group)) {
            uncounted++;
            return;
        }
        endGroup();
        group = ZnodePath.parentOf(path);
        if (!state.znode(group).exists()) {
            throw new IllegalArgumentException(InvalidBackupException.impossible(path, "comes before its parent")
                    .getMessage());
        }
        addChildren(group, 1);
    }

    private void endGroup() {
        if (uncounted > 0) {
            addChildren(group, uncounted);
        }
        uncounted = 0;
        group = "";
    }

    private void addChildren(String parent, int count) {
        ZnodeStat stat = state.znode(parent).stat();
        state.replace(parent, stat.withChildren(stat.numChildren() + count, stat.pzxid()));
    }

    /** Called after the last znode of the snapshot. */
    void endSnapshot() {
        endGroup();
        if (!state.znode(ZnodePath.CONFIG).exists()) {
            // ZooKeeper 3.4 has none.
            hasAddedConfig = true;
            addChildren(ZnodePath.ZOOKEEPER, 1);
            addConfig(Acl.READ_ONLY, -1, 0, 0);
        }
        quotas.countAll();
    }

    private void add(String path, ZnodeStat stat, Acl acl, Bytes data) {
        state.add(path, stat, acl, data);
        digest.add(path, stat, data);
        if (stat.ephemeralOwner() != 0) {
            sessions.addEphemeral(stat.owner(), path);
        }
    }

    private void replace(String path, ZnodeStat before, ZnodeStat after, Acl acl) {
        Bytes data = dataOf(path, before);
        digest.remove(path, before, data);
        digest.add(path, after, data);
        state.replace(path, after, acl);
    }

    private Bytes dataOf(String path, ZnodeStat stat) {
        return stat.dataLength() == 0 ? Bytes.EMPTY : state.data(path);
    }

    private static Bytes bytesOf(byte[] data) {
        return data == null ? Bytes.NULL : Bytes.of(data);
    }

    @Override
    public void openSession(long id, int timeoutMs) {
        put(sessionOf(id, timeoutMs));
    }

    private static Session sessionOf(long id, int timeoutMs) {
        return new Session(
                id,
                InheritedPasswords.of(id),
                timeoutMs,
                new Owner((int) Math.min(SERVER_MAX, id >>> SERVER_SHIFT), 0));
    }

    private void put(Session session) {
        state.putSession(session, sessions.find(session.id()));
        sessions.put(session);
    }

    @Override
    public void closeSession(long id, long zxid) {
        List.copyOf(sessions.ephemerals(id)).forEach(path -> delete(path, zxid));
        Session session = sessions.find(id);
        if (session.exists()) {
            state.removeSession(session);
            sessions.remove(id);
        }
    }

    @Override
    public void create(String path, byte[] data, Acl acl, long owner, int parentCreates, TxnHeader header) {
        String parentPath = ZnodePath.parentOf(path);
        Znode parent = state.znode(parentPath);
        if (!parent.exists()) {
            return;
        }
        long zxid = header.getZxid();
        Znode existing = state.znode(path);
        if (existing.exists()) {
            // Earlier transactions may have changed it that were meant for a predecessor. The log has all later ones.
            delete(path, zxid);
        }
        ZnodeStat before = parent.stat();
        int creates = parentCreates == -1 && !existing.exists() ? before.childCreates() + 1 : parentCreates;
        int children = before.numChildren() + (existing.exists() ? 0 : 1);
        // The counter overflows after 2^31 children.
        boolean isLater = creates != -1 && creates - before.childCreates() > 0;
        replace(
                parentPath,
                state.znode(parentPath).stat(),
                isLater ? before.withChildren(creates, children, zxid) : before.withChildren(children, before.pzxid()),
                parent.acl());
        Bytes bytes = bytesOf(data);
        long timeMs = header.getTime();
        add(path, new ZnodeStat(zxid, zxid, zxid, timeMs, timeMs, 0, 0, 0, owner, bytes.length(), 0), acl, bytes);
        quotas.created(path, bytes.length());
    }

    @Override
    public void delete(String path, long zxid) {
        if (state.znode(path).stat().numChildren() > 0) {
            // The snapshot has a later znode of that name. The log creates it and its descendants again.
            List<String> below = state.descendants(path);
            below.sort(Comparator.reverseOrder());
            below.forEach(descendant -> deleteLeaf(descendant, zxid));
        }
        deleteLeaf(path, zxid);
    }

    private void deleteLeaf(String path, long zxid) {
        String parentPath = ZnodePath.parentOf(path);
        Znode parent = state.znode(parentPath);
        if (!parent.exists()) {
            return;
        }
        Znode gone = state.znode(path);
        if (gone.exists()) {
            digest.remove(path, gone.stat(), dataOf(path, gone.stat()));
            withoutAcl.remove(path);
            state.remove(path);
            quotas.deleted(path, gone.stat().dataLength());
            if (gone.stat().ephemeralOwner() != 0) {
                sessions.removeEphemeral(gone.stat().owner(), path);
            }
        }
        ZnodeStat stat = parent.stat();
        replace(
                parentPath,
                stat,
                stat.withChildrenDeleted(gone.exists() ? 1 : 0, Math.max(zxid, stat.pzxid())),
                parent.acl());
    }

    @Override
    public void setData(String path, byte[] data, int version, TxnHeader header) {
        Znode znode = state.znode(path);
        if (znode.exists() && !path.equals(ZnodePath.CONFIG)) {
            Bytes bytes = bytesOf(data);
            ZnodeStat after = znode.stat().withData(bytes.length(), version, header.getZxid(), header.getTime());
            digest.remove(path, znode.stat(), dataOf(path, znode.stat()));
            digest.add(path, after, bytes);
            state.replace(path, after, bytes);
            quotas.add(path, 0, (long) bytes.length() - znode.stat().dataLength());
        }
    }

    @Override
    public void setAcl(String path, Acl acl, int version) {
        Znode znode = state.znode(path);
        if (znode.exists()) {
            replace(path, znode.stat(), znode.stat().withAclVersion(version), acl);
            withoutAcl.remove(path);
        }
    }

    /** Closes all sessions. Returns the number of deleted ephemerals. */
    int closeSessions(long zxid) {
        int ephemerals = sessions.ephemeralCount();
        Arrays.stream(sessions.ephemeralOwners()).forEach(id -> closeSession(id, zxid));
        Arrays.stream(sessions.ids()).forEach(id -> closeSession(id, zxid));
        return ephemerals;
    }

    /** Called after the last transaction. Ephemerals whose session ZooKeeper has lost get one that expires at once. */
    void complete() {
        for (long owner : sessions.ephemeralOwners()) {
            if (!sessions.find(owner).exists()) {
                put(sessionOf(owner, 1).ending());
            }
        }
        quotas.write();
    }
}
