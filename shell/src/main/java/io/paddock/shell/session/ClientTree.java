package io.paddock.shell.session;

import io.paddock.provision.tree.AclChange;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.EnsembleIdentity;
import io.paddock.provision.tree.HardQuota;
import io.paddock.provision.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Stat;

/** The tree that a client of this shell reads and writes. */
public final class ClientTree implements Tree {
    private final ZooKeeper client;

    /** @param client one that a session of this shell has made */
    public ClientTree(ZooKeeper client) {
        this.client = client;
    }

    @Override
    public Reader reader(Predicate<String> isWanted, IntConsumer progress) {
        return new SubtreeReader(client, Detail.ALL, isWanted, progress);
    }

    @Override
    public Reader statReader() {
        return new SubtreeReader(client, Detail.STAT, any -> true, count -> {});
    }

    @Override
    public Content data(String path) throws KeeperException, InterruptedException {
        return Content.ofNullable(client.getData(path, false, new Stat()));
    }

    @Override
    public List<ACL> getACL(String path, Stat stat) throws KeeperException, InterruptedException {
        return client.getACL(path, stat);
    }

    @Override
    public void setACL(String path, List<ACL> acl, int version) throws KeeperException, InterruptedException {
        // The client asks the list whether it contains null, which an immutable list refuses.
        client.setACL(path, new ArrayList<>(acl), version);
    }

    @Override
    public List<KeeperException.Code> setAcls(List<AclChange> changes) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        KeeperException.Code[] outcomes = new KeeperException.Code[changes.size()];
        CountDownLatch pending = new CountDownLatch(outcomes.length);
        for (int i = 0; i < outcomes.length; i++) {
            int at = i;
            AclChange change = changes.get(at);
            client.setACL(
                    change.path(),
                    new ArrayList<>(change.acl()),
                    change.version(),
                    (code, _, _, _) -> {
                        outcomes[at] = KeeperException.Code.get(code);
                        pending.countDown();
                    },
                    null);
        }
        pending.await();
        return List.of(outcomes);
    }

    @Override
    public void multi(List<Op> ops) throws KeeperException, InterruptedException {
        client.multi(ops);
    }

    @Override
    public List<ClientInfo> whoAmI() throws InterruptedException {
        return client.whoAmI();
    }

    @Override
    public boolean isWriteAllowed(int bytes) {
        return ShellSession.isWriteAllowed(client, bytes);
    }

    @Override
    public Map<String, String> features() throws KeeperException, InterruptedException {
        return ServerExtension.features(client);
    }

    @Override
    public boolean raisesSequences() throws KeeperException, InterruptedException {
        return ServerExtension.raisesSequences(client);
    }

    @Override
    public Op raising(String path, int next) {
        return ServerExtension.raising(path, next);
    }

    @Override
    public boolean enforcesQuotas() throws KeeperException, InterruptedException {
        return ServerExtension.enforcesQuotas(client);
    }

    @Override
    public Map<String, HardQuota> quotas(Set<String> paths) throws KeeperException, InterruptedException {
        return HardQuotas.read(client, paths);
    }

    @Override
    public boolean hasAccessRules() throws KeeperException, InterruptedException {
        return ServerExtension.hasAccessRules(client);
    }

    @Override
    public boolean liesBeyondGrants(String serverPath) throws KeeperException, InterruptedException {
        return ServerExtension.liesBeyondGrants(client, serverPath);
    }

    @Override
    public String serverPath(String path) {
        return ServerExtension.serverPath(client, path);
    }

    @Override
    public byte[] readReserved(String request) throws KeeperException, InterruptedException {
        return ServerExtension.readReserved(client, request);
    }

    @Override
    public EnsembleIdentity identity(String root) throws KeeperException, InterruptedException {
        return Identities.of(client, root);
    }

    @Override
    public boolean stillHas(EnsembleIdentity identity) throws KeeperException, InterruptedException {
        return Identities.isOf(identity, client, () -> true);
    }
}
