package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.Content;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Parents;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * The znodes in which ZooKeeper keeps quotas: for {@code /app}, these are {@code /zookeeper/quota/app} and its children
 * {@code zookeeper_limits} and {@code zookeeper_stats}. The server starts counting when the second one is created.
 */
final class QuotaZnodes {
    private final ZooKeeper zooKeeper;
    private final String path;

    QuotaZnodes(ZooKeeper zooKeeper, String path) {
        if (path.equals("/")) {
            throw ShellFailure.refused("The root cannot have a quota");
        }
        this.zooKeeper = zooKeeper;
        this.path = path;
    }

    /** Returns the limits. Throws NoNode if there are none. */
    StatsTrack limits() throws KeeperException, InterruptedException {
        return new StatsTrack(zooKeeper.getData(Quotas.limitPath(path), false, new Stat()));
    }

    /** Returns the limits as they are stored, which any client may have made unreadable. */
    String limitsText() throws KeeperException, InterruptedException {
        try {
            return Content.ofNullable(zooKeeper.getData(Quotas.limitPath(path), false, new Stat()))
                    .text()
                    .orElse("invalid");
        } catch (KeeperException.NoAuthException closed) {
            return "not readable";
        }
    }

    /** Returns the usage that the server counts. */
    StatsTrack usage() throws KeeperException, InterruptedException {
        return new StatsTrack(zooKeeper.getData(Quotas.statPath(path), false, new Stat()));
    }

    boolean hasLimits() throws KeeperException, InterruptedException {
        return zooKeeper.exists(Quotas.limitPath(path), false) != null;
    }

    /** Replaces existing limits. */
    void replaceLimits(StatsTrack limits) throws KeeperException, InterruptedException {
        zooKeeper.setData(Quotas.limitPath(path), limits.getStatsBytes(), -1);
    }

    /** Creates the limits and starts the counting. */
    void createLimits(StatsTrack limits) throws KeeperException, InterruptedException {
        refuseNesting();
        List<ACL> acl = QuotaAcl.forNewZnodes(zooKeeper);
        Parents.create(zooKeeper, Quotas.limitPath(path), acl);
        StatsTrack nothingYet = new StatsTrack();
        nothingYet.setCount(0);
        nothingYet.setBytes(0L);
        write(List.of(creation(Quotas.limitPath(path), limits, acl), creation(Quotas.statPath(path), nothingYet, acl)));
    }

    /** Deletes the limits and the usage, and then parents without other children. */
    void delete() throws KeeperException, InterruptedException {
        String node = Quotas.quotaPath(path);
        write(zooKeeper.getChildren(node, false).stream()
                .map(child -> Op.delete(Quotas.quotaPath(path) + "/" + child, -1))
                .toList());
        while (!node.equals(Quotas.quotaZookeeper)
                && zooKeeper.getChildren(node, false).isEmpty()) {
            zooKeeper.delete(node, -1);
            node = node.substring(0, node.lastIndexOf('/'));
        }
    }

    /** Returns the four numbers of a quota or a usage. -1 means none. */
    static Json json(StatsTrack track) {
        return Json.object("count", Json.number(track.getCount()))
                .and("bytes", Json.number(track.getBytes()))
                .and("countHardLimit", Json.number(track.getCountHardLimit()))
                .and("byteHardLimit", Json.number(track.getByteHardLimit()));
    }

    private static Op creation(String node, StatsTrack track, List<ACL> acl) {
        return Op.create(node, track.getStatsBytes(), acl, CreateMode.PERSISTENT);
    }

    /** One transaction, because no command can repair limits without a usage, or the reverse. */
    private void write(List<Op> ops) throws KeeperException, InterruptedException {
        List<Batches.Step> steps =
                ops.stream().map(op -> new Batches.Step(op, op.getPath(), 0)).toList();
        try {
            Batches.write(new ClientTree(zooKeeper), steps, Batches.Limit.USUAL, done -> {});
        } catch (Batches.Refused e) {
            throw e.reason();
        }
    }

    /** ZooKeeper counts only one quota on the way to the root. */
    private void refuseNesting() throws KeeperException, InterruptedException {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            String above = path.substring(0, slash);
            if (zooKeeper.exists(Quotas.limitPath(above), false) != null) {
                throw ShellFailure.refused(path + " has a parent " + above + " which has a quota");
            }
        }
        for (String below : quotasBelow()) {
            throw ShellFailure.refused(path + " has a child " + below + " which has a quota");
        }
    }

    private List<String> quotasBelow() throws KeeperException, InterruptedException {
        List<String> found = new ArrayList<>();
        try {
            for (String node : ZKUtil.listSubTreeBFS(zooKeeper, Quotas.quotaPath(path))) {
                if (node.endsWith("/" + Quotas.limitNode) && !node.equals(Quotas.limitPath(path))) {
                    String owner = node.substring(0, node.lastIndexOf('/'));
                    found.add(owner.substring(Quotas.quotaZookeeper.length()));
                }
            }
        } catch (KeeperException.NoNodeException noQuotaHere) {
            return new ArrayList<>();
        }
        return found;
    }
}
