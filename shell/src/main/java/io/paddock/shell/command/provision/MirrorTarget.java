package io.paddock.shell.command.provision;

import io.paddock.provision.Apply;
import io.paddock.provision.DesiredTree;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanText;
import io.paddock.provision.Scope;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.PlanDisplay;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;

/** Changes the target of a mirror to match what was read from the source. Only for the thread that runs commands. */
final class MirrorTarget {
    private final Invocation call;
    private final PlanWriter writer;
    private final Place from;
    private final Place to;
    private final Consumer<Plan> beforeWriting;
    private final Scope scope;

    /** The znodes that remain although the source does not have them. The totals count them. */
    private final Set<String> extra = new TreeSet<>();

    MirrorTarget(Invocation call, PlanWriter writer, Place from, Place to) {
        this(call, writer, from, to, plan -> {});
    }

    MirrorTarget(Invocation call, PlanWriter writer, Place from, Place to, Consumer<Plan> beforeWriting) {
        this.call = call;
        this.writer = writer;
        this.from = from;
        this.to = to;
        this.beforeWriting = beforeWriting;
        this.scope = ProvisionOptions.scope(call, to.path(), "mirror of " + from.shown())
                .on(servers());
    }

    /** Compares the whole target with the whole source. */
    void copyAll(Collection<FetchedZnode> source) throws KeeperException, InterruptedException {

        DesiredTree desired =
                DesiredTree.of(new ClientTree(from.zooKeeper()), from.path(), Subtree.original(call, source, ""));
        Plan plan = ProvisionOptions.plan(call, to.zooKeeper(), scope, desired);
        if (call.has("--continuous") && scope.isPruning() && plan.ownership().isPartial()) {
            call.output()
                    .remark("Warning: the mirror owns only what it creates below " + to.shown()
                            + ", and stops when it would have to delete another znode; --adopt takes over all");
        }
        ProvisionOptions.checkOverwrittenRoot(call, call.argument(1), scope, plan);
        write(plan, desired);
    }

    /** Compares only the paths of a part. */
    void copyPart(MirrorSource.Part part) throws KeeperException, InterruptedException {
        HiddenAcl.refuse(part.znodes(), "");
        List<FetchedZnode> withMarkers = new ArrayList<>(part.znodes());
        withMarkers.addAll(part.markers());
        DesiredTree desired = DesiredTree.of(new ClientTree(from.zooKeeper()), from.path(), withMarkers);
        Plan plan = ProvisionOptions.plan(call, to.zooKeeper(), scope, desired, part.paths());
        part.paths().forEach(path -> extra.remove(ZnodePaths.under(to.path(), path)));
        write(plan, desired);
    }

    private void write(Plan plan, DesiredTree desired) throws KeeperException, InterruptedException {
        ProvisionOptions.refuseExposure(call, from, to, plan);
        Apply apply = writer.prepare(to.zooKeeper(), scope, plan, desired.revision(plan));
        extra.addAll(plan.extra());
        if (!call.has("--continuous")) {
            List<PlanDisplay.Side> sides = List.of(
                    new PlanDisplay.Side(from.zooKeeper(), from.path()),
                    new PlanDisplay.Side(to.zooKeeper(), to.path()));
            ProvisionOptions.print(call, PlanDisplay.shown(call, plan, sides));
        } else if (!plan.isEmpty()) {
            printTotals(plan.withExtra(List.copyOf(extra)));
        }
        if (!call.has("--dry-run")) {
            beforeWriting.accept(plan);
            writer.write(servers(), scope, plan, apply);
        } else if (!plan.isEmpty()) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
    }

    /** The output of a mirror that runs for days ends up in a log, which is no place for data. */
    private void printTotals(Plan plan) {
        if (call.output().isJson()) {
            call.output().json(PlanText.totalsJson(plan));
        } else {
            call.output().line(PlanText.totals(plan));
        }
    }

    private String servers() {
        String typed = to.shown();
        String servers = typed.substring(0, typed.length() - to.path().length());
        return servers.isEmpty() ? call.session().servers() : servers;
    }
}
