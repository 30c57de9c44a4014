package io.paddock.shell.command;

import io.paddock.provision.Markers;
import io.paddock.provision.Plan;
import io.paddock.provision.PublicPlan;
import io.paddock.provision.RuleProtection;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.session.ClientTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Decides how much of a plan a command prints. Every printed plan passes through it, because output ends up in logs. */
public final class PlanDisplay {
    private PlanDisplay() {}

    /** A subtree whose data a plan has: its target, or the source of a mirror or a comparison. */
    public record Side(ZooKeeper zooKeeper, String root) {}

    /** Adds the options that show more. */
    public static Syntax options(Syntax syntax) {
        return syntax.flag("also print protected data, but no secrets or password hashes", "--show-values")
                .flag("also print protected data and password hashes, but no secrets", "--show-protected");
    }

    /** Like {@link #shown(Invocation, Plan, List, Consumer)}, and prints the notes. */
    public static Plan shown(Invocation call, Plan plan, List<Side> sides)
            throws KeeperException, InterruptedException {
        return shown(call, plan, sides, note -> call.output().remark("Note: " + note));
    }

    /** Returns the plan without what the user has not asked to see. It must not be executed. */
    public static Plan shown(Invocation call, Plan plan, List<Side> sides, Consumer<String> notes)
            throws KeeperException, InterruptedException {
        if (call.has("--show-protected")) {
            return plan;
        }
        if (call.has("--show-values") && knowsAllSecrets(sides, notes)) {
            return PublicPlan.withValues(plan);
        }
        Predicate<String> isRuled = path -> false;
        for (Side side : sides) {
            RuleProtection rules = RuleProtection.of(new ClientTree(side.zooKeeper()), side.root());
            // A rollback also deletes the parents of its root.
            isRuled = isRuled.or(path -> ZnodePaths.isWithin(plan.root(), path)
                    && rules.covers(ZnodePaths.under(side.root(), ZnodePaths.relative(plan.root(), path))));
        }
        return PublicPlan.of(plan, isRuled);
    }

    /** The record of a surrounding subtree may list secrets in this one. */
    private static boolean knowsAllSecrets(List<Side> sides, Consumer<String> notes)
            throws KeeperException, InterruptedException {
        List<String> unreadable = new ArrayList<>();
        for (Side side : sides) {
            unreadable.addAll(Markers.of(List.of())
                    .andAbove(new ClientTree(side.zooKeeper()), side.root())
                    .unreadable());
        }
        unreadable.forEach(marker -> notes.accept("--show-values shows no protected data, because this session may not"
                + " read which of it " + marker + " lists as secrets"));
        return unreadable.isEmpty();
    }
}
