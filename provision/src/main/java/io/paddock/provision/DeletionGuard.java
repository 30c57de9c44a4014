package io.paddock.provision;

import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Stat;

/**
 * Checks that the znodes to delete or overwrite are still those that the copy or the rollback file has. Used by one thread.
 *
 * <p>A deletion can only require a version, which shows neither a new ACL nor that the znode was created again.
 */
final class DeletionGuard {
    private final Tree.Reader reader;
    private final Map<String, Stat> planned = new LinkedHashMap<>();
    private final Map<String, Long> overwritten = new LinkedHashMap<>();
    private boolean hasBegun;

    DeletionGuard(Tree tree, List<PlanStep> steps, Map<String, FetchedZnode> existing) {
        reader = tree.statReader();
        for (PlanStep step : steps) {
            if (step.kind() == PlanStep.Kind.DELETE) {
                planned.put(step.path(), existing.get(step.path()).stat());
            } else if (step.kind() == PlanStep.Kind.SET || step.kind() == PlanStep.Kind.SET_ACL) {
                overwritten.put(step.path(), existing.get(step.path()).stat().getCzxid());
            }
        }
    }

    /** Fails if a znode to overwrite was created again, as while the user has read the plan. */
    void checkOverwritten() throws KeeperException, InterruptedException {
        for (FetchedZnode now : reader.readEach(overwritten.keySet()).values()) {
            if (now.stat().getCzxid() != overwritten.get(now.path())) {
                throw Apply.explain(now.path(), KeeperException.create(Code.NODEEXISTS, now.path()), 0);
            }
        }
    }

    /**
     * Fails if a znode that the next transaction deletes has changed. Before the first deletion, it checks those of all
     * transactions, so that the subtree stays whole.
     */
    void check(List<Batches.Step> transaction, int doneBefore) throws KeeperException, InterruptedException {
        List<String> deleted = transaction.stream()
                .map(Batches.Step::path)
                .filter(planned::containsKey)
                .toList();
        if (deleted.isEmpty()) {
            return;
        }
        Collection<String> paths = hasBegun ? deleted : planned.keySet();
        Map<String, FetchedZnode> current = reader.readEach(paths);
        for (String path : paths) {
            FetchedZnode now = current.get(path);
            if (now == null || hasChanged(planned.get(path), now.stat())) {
                Code code = now == null ? Code.NONODE : Code.BADVERSION;
                throw Apply.explain(path, KeeperException.create(code, path), doneBefore);
            }
        }
        hasBegun = true;
    }

    /** The plan's own deletions change the children. */
    private boolean hasChanged(Stat then, Stat now) {
        return then.getMzxid() != now.getMzxid()
                || then.getAversion() != now.getAversion()
                || (!hasBegun && then.getCversion() != now.getCversion());
    }
}
