package io.paddock.shell.provision;

import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.tree.Batches;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.Parents;
import io.paddock.shell.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Executes a plan. Each step requires that its znode has not changed since the plan was made.
 *
 * <p>Data is written in transactions below the size limit of a request: parents first, deletions last, children before
 * parents. The first transaction also checks the owner's marker, so if two clients apply at once, the second one fails
 * without an effect. The last transaction writes the marker. ACLs follow one by one with their own version checks,
 * because transactions cannot change them.
 */
public final class Apply {
    private final ZooKeeper zooKeeper;
    private final Scope scope;
    private final int bytesMax;
    private final IntConsumer progress;

    /** @param progress receives the number of completed steps after each transaction */
    public Apply(ZooKeeper zooKeeper, Scope scope, int bytesMax, IntConsumer progress) {
        this.zooKeeper = zooKeeper;
        this.scope = scope;
        this.bytesMax = bytesMax;
        this.progress = progress;
    }

    /** Executes the plan. A failure names the znode that another client has changed, and the completed steps. */
    public void run(Plan plan, Marker marker) throws KeeperException, InterruptedException {
        Parents.create(zooKeeper, plan.root(), ZooDefs.Ids.OPEN_ACL_UNSAFE);
        List<Batches.Step> steps = steps(plan, marker);
        try {
            Batches.write(zooKeeper, steps, Batches.Limit.ofBytes(bytesMax), progress);
        } catch (Batches.Refused e) {
            throw explain(e.step().path(), e.reason(), e.doneBefore(), plan);
        }
        int done = steps.size();
        for (PlanStep change : plan.changes()) {
            if (change.kind() == PlanStep.Kind.SET_ACL) {
                try {
                    // The client asks the list whether it contains null, which an immutable list refuses.
                    zooKeeper.setACL(
                            change.path(),
                            new ArrayList<>(change.after().acl()),
                            change.before().aclVersion());
                } catch (KeeperException e) {
                    throw explain(change.path(), e, done, plan);
                }
                progress.accept(++done);
            }
        }
    }

    private List<Batches.Step> steps(Plan plan, Marker marker) {
        Map<String, FetchedZnode> actual = plan.actual();
        FetchedZnode markerThere = actual.get(scope.marker());
        List<Batches.Step> steps = new ArrayList<>();
        if (markerThere != null) {
            int version = markerThere.stat().getVersion();
            steps.add(new Batches.Step(Op.check(scope.marker(), version), scope.marker(), 0));
        }
        for (PlanStep change : plan.changes()) {
            byte[] data = change.after().content().bytesOrNull();
            int size = change.after().content().size();
            switch (change.kind()) {
                case CREATE ->
                    steps.add(new Batches.Step(
                            Op.create(change.path(), data, change.after().acl(), CreateMode.PERSISTENT),
                            change.path(),
                            size));
                case SET ->
                    steps.add(new Batches.Step(
                            Op.setData(change.path(), data, change.before().version()), change.path(), size));
                case DELETE, SET_ACL -> {
                    // ACLs follow later.
                }
            }
        }
        for (PlanStep change : plan.changes()) {
            if (change.kind() == PlanStep.Kind.DELETE) {
                steps.add(new Batches.Step(
                        Op.delete(change.path(), change.before().version()), change.path(), 0));
            }
        }
        byte[] markerData = marker.content().bytesOrNull();
        Op mark = markerThere == null
                ? Op.create(scope.marker(), markerData, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                : Op.setData(scope.marker(), markerData, markerThere.stat().getVersion());
        steps.add(new Batches.Step(mark, scope.marker(), markerData.length));
        return steps;
    }

    private static ShellFailure explain(String path, KeeperException reason, int doneBefore, Plan plan) {
        String overtaken = switch (reason.code()) {
            case BADVERSION -> path + " was changed by somebody else since the plan was made";
            case NODEEXISTS -> path + " was created by somebody else since the plan was made";
            case NONODE ->
                (path.equals(plan.root()) ? ZnodePaths.parent(path) : path)
                        + " was removed by somebody else since the plan was made";
            case NOTEMPTY -> path + " has children that the plan does not delete";
            default -> "";
        };
        String done = doneBefore == 0
                ? "nothing was changed"
                : "this transaction changed nothing, but " + doneBefore + " earlier steps were applied";
        if (overtaken.isEmpty()) {
            ShellFailure failure = KeeperFailures.of(reason);
            return failure.causing("Aborted: " + failure.getMessage() + "; " + done);
        }
        return ShellFailure.overtaken("Aborted: " + overtaken + "; " + done + ". Plan again.");
    }
}
