package io.paddock.provision;

import io.paddock.provision.tree.HardQuota;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;

/** Counts writes in their order against the nearest hard quota, as servers do. Used by one thread. */
final class QuotaForecast {
    private final Tree tree;
    private final Map<String, HardQuota> quotas;

    /** For each quota, the first write that exceeds it, in words. */
    private final Map<String, String> excesses = new TreeMap<>();

    QuotaForecast(Tree tree, List<PlanStep> steps) throws KeeperException, InterruptedException {
        Set<String> touched =
                ZnodePaths.withThoseAbove(steps.stream().map(PlanStep::path).toList());
        this.tree = tree;
        this.quotas = new HashMap<>(tree.quotas(touched));
    }

    void add(PlanStep step) {
        if (quotas.isEmpty()) {
            return;
        }
        int bytes = step.after().content().size() - step.before().content().size();
        switch (step.kind()) {
            case CREATE -> write(step.path(), 1, bytes);
            case SET -> write(step.path(), 0, bytes);
            case DELETE -> count(step.path(), -1, bytes);
            case SET_ACL, SET_SEQUENCE -> {
                // Quotas limit neither.
            }
        }
    }

    /** Counts a znode that is deleted right after its creation. */
    void addPassing(String path) {
        write(path, 1, 0);
        count(path, -1, 0);
    }

    /** Fails if the server will reject a write. Returns warnings if it does not announce that it enforces quotas. */
    List<String> check() throws KeeperException, InterruptedException {
        if (!excesses.isEmpty() && tree.enforcesQuotas()) {
            throw ShellFailure.refused(
                    String.join("; ", excesses.values()) + "; raise it with 'setquota', or delete znodes first");
        }
        return excesses.values().stream()
                .map(excess -> excess + ", which fails if the server has enforceQuota=true")
                .toList();
    }

    private void write(String path, int znodes, int bytes) {
        count(path, znodes, bytes)
                .filter(left -> (znodes != 0 && left.znodesLeft() < 0) || (bytes != 0 && left.bytesLeft() < 0))
                .map(HardQuota::serverPath)
                .ifPresent(root -> excesses.putIfAbsent(root, path + " would exceed the hard quota of " + root));
    }

    private Optional<HardQuota> count(String path, int znodes, int bytes) {
        return ZnodePaths.innermost(quotas.keySet(), path)
                .map(root -> quotas.compute(root, (same, quota) -> quota.after(znodes, bytes)));
    }
}
