package io.paddock.shell.command.provision;

import io.paddock.provision.Apply;
import io.paddock.provision.DesiredTree;
import io.paddock.provision.Marker;
import io.paddock.provision.Markers;
import io.paddock.provision.Permissions;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanStep;
import io.paddock.provision.Planner;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Detail;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Copies ({@code cp}) or moves ({@code mv}) znodes, on the same servers or between servers.
 *
 * <p>A move on the same servers uses a single transaction if it fits. A larger one first creates all copies, and then
 * deletes the originals that have not changed.
 */
public final class CopyCommand implements ShellCommand {
    private final String name;

    public CopyCommand(String name) {
        this.name = name;
    }

    @Override
    public Syntax syntax() {
        String does = isMove() ? "Moves" : "Copies";
        Syntax syntax = PlanWriter.kindOption(
                        Syntax.named(name, does + " a znode or a subtree, also to or from other servers."))
                .flag("replace the data of existing znodes", "-f")
                .flag("create missing parents of the target", "-p")
                .flag("give the new znodes an open ACL instead of the original one", "--open")
                .flag(ProvisionOptions.NO_NUMBERS, "--no-numbers")
                .value("hosts", "the target is on these servers", "--to")
                .argument(Syntax.PATH + " from", "the znode: a path, or HOST:PORT/path")
                .argument(Syntax.PATH + " to", "the new path; with a trailing slash, the new parent");
        return Slips.wholeTree(
                        ProvisionOptions.exposure(isMove() ? syntax : syntax.flag("include all descendants", "-r")))
                .example(name + (isMove() ? "" : " -r") + " /app /app-old", "with the data and the ACLs")
                .example(name + (isMove() ? "" : " -r") + " /app zk2:2181/app", "to another ensemble")
                .example(name + (isMove() ? "" : " -r") + " zk2:2181/app /", "from another ensemble, to /app");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (isMove() || call.has("-f")) {
            DoubtfulPath.check(call, call.argument(0));
            checkTarget(call, call.argument(1));
        }
        try (Place from = Place.of(call, call.argument(0));
                Place named = target(call)) {
            boolean isUnder = call.argument(1).endsWith("/");
            if (isUnder && from.path().equals("/")) {
                throw call.usage("The root has no name; give the full target path");
            }
            Place to = isUnder ? named.child(ZnodePaths.name(from.path())) : named;
            refuseOverlap(from, to);
            checkRoots(call, from, to);
            NavigableMap<String, FetchedZnode> read = read(call, from);
            List<FetchedZnode> source =
                    Subtree.original(call, read.values(), ", or give the copy an open ACL with --open");
            Markers markers = Markers.of(source).andAbove(new ClientTree(from.zooKeeper()), from.path());
            Plan plan = plan(call, to, DesiredTree.of(from.path(), source, markers));
            ProvisionOptions.refuseExposure(call, from, to, plan);
            Apply copy = prepare(call, to, plan.changes(), plan.actual());
            PlanWriter writer = new PlanWriter(call);
            writer.warn(plan, copy);
            warnOfUnlistedSecrets(call, source, markers);
            if (isMove()) {
                move(call, writer, moving(call, from, to, read, new Copy(plan, copy)));
            } else {
                writer.run(copy);
            }
            print(call, from, to, source.size());
        }
    }

    private NavigableMap<String, FetchedZnode> read(Invocation call, Place from)
            throws KeeperException, InterruptedException {
        boolean isRecursive = isMove() || call.has("-r");
        if (isMove() && (from.path().equals("/") || ZnodePaths.isWithin("/zookeeper", from.path()))) {
            throw ShellFailure.refused("Cannot move " + from.shown() + "; copy it with 'cp -r'");
        }
        NavigableMap<String, FetchedZnode> read = Subtree.read(
                call,
                Subtree.reader(call, from.zooKeeper(), Detail.ALL, path -> !ZnodePaths.isWithin("/zookeeper", path))
                        .toDepth(isRecursive ? Integer.MAX_VALUE : 0),
                from.path());
        if (!isRecursive && read.get(from.path()).stat().getNumChildren() > 0) {
            throw ShellFailure.refused(from.shown() + " has children; add -r to include them");
        }
        for (FetchedZnode znode : read.values()) {
            if (isMove() && znode.isEphemeral()) {
                throw ShellFailure.refused("Cannot move " + from.shown() + ": " + znode.path()
                        + " is ephemeral; stop its client first, or use 'cp -r'");
            }
        }
        return read;
    }

    private static Plan plan(Invocation call, Place to, DesiredTree desired)
            throws KeeperException, InterruptedException {
        ZooKeeper target = to.zooKeeper();
        boolean isThere = target.exists(to.path(), false) != null;
        if (isThere && !call.has("-f")) {
            throw ShellFailure.refused("Node already exists: " + to.shown() + "; -f replaces its data");
        }
        if (!isThere
                && !call.has("-p")
                && Apply.withoutData(new ClientTree(target), ZnodePaths.parent(to.path()))
                        .isEmpty()) {
            throw KeeperException.create(KeeperException.Code.NONODE, ZnodePaths.parent(to.path()));
        }
        Planner planner = new Planner(
                ProvisionOptions.scope(call, to.path(), "").withDataBytesMax(Integer.MAX_VALUE),
                new ClientTree(target));
        return planner.copy(ProvisionOptions.numbered(call, desired), ProvisionOptions.actual(call, target, planner));
    }

    private static void warnOfUnlistedSecrets(Invocation call, List<FetchedZnode> source, Markers markers) {
        Markers copied = Markers.of(source.stream()
                .filter(znode -> ZnodePaths.name(znode.path()).equals(Marker.NAME))
                .toList());
        for (FetchedZnode znode : source) {
            if (markers.isSecret(znode.path()) && !copied.isSecret(znode.path())) {
                call.output()
                        .remark("Warning: no record lists the copy of " + znode.path()
                                + " as a secret, so plans and diffs may print it");
            }
        }
    }

    private static void move(Invocation call, PlanWriter writer, List<Apply> parts)
            throws KeeperException, InterruptedException {
        try {
            for (Apply part : parts) {
                writer.run(part);
            }
        } catch (ShellFailure | KeeperException | InterruptedException e) {
            call.output()
                    .remark(
                            "The move may be incomplete. Delete neither subtree: stop their writers, and finish with 'mv -f'");
            throw e;
        }
    }

    /** Returns the parts of a move in their order. The deletion is checked before the copy begins, and follows all of it. */
    private static List<Apply> moving(
            Invocation call, Place from, Place to, NavigableMap<String, FetchedZnode> source, Copy copy)
            throws KeeperException, InterruptedException {
        if (from.isWithin(to) && source.containsKey(ZnodePaths.under(from.path(), from.relativeTo(to)))) {
            throw ShellFailure.refused("Cannot move " + from.shown() + " to " + to.shown()
                    + ": a part of the copy would replace the original");
        }
        List<PlanStep> steps = new ArrayList<>(
                source.descendingMap().values().stream().map(PlanStep::deleting).toList());
        if (!from.isOnSameServers(to) || copy.requests().endsWithAcls()) {
            return List.of(copy.requests(), prepare(call, from, steps, source));
        }
        steps.addAll(0, copy.plan().changes());
        Map<String, FetchedZnode> both = new HashMap<>(copy.plan().actual());
        both.putAll(source);
        return List.of(prepare(call, to, steps, both));
    }

    private static Apply prepare(Invocation call, Place place, List<PlanStep> steps, Map<String, FetchedZnode> actual)
            throws KeeperException, InterruptedException {
        return Apply.prepare(
                new Permissions(
                        new ClientTree(place.zooKeeper()), call.session().authenticatedIds()),
                steps,
                actual,
                Batches.BYTES_MAX);
    }

    private boolean isMove() {
        return name.equals("mv");
    }

    /** A slash at the end of the target is no mistake: the znode goes below it. */
    private static void checkTarget(Invocation call, String typed) {
        String name = ZnodePaths.name(call.session().workingPath().resolve(call.argument(0)));
        DoubtfulPath.check(call, typed.endsWith("/") ? typed + name : typed);
    }

    /** Without {@code -f}, a copy only adds znodes. A move never takes the root as its source. */
    private void checkRoots(Invocation call, Place from, Place to) {
        if (call.has("-f") && (isMove() || call.has("-r"))) {
            Slips.checkRoot(call, isMove() || to.path().equals("/") ? to : from);
        }
    }

    private static Place target(Invocation call) {
        return call.value("--to")
                .map(hosts -> Place.on(call, hosts, call.session().workingPath().resolve(call.argument(1))))
                .orElseGet(() -> Place.of(call, call.argument(1)));
    }

    private static void refuseOverlap(Place from, Place to) throws InterruptedException {
        if (to.isWithin(from)) {
            throw ShellFailure.refused("The target " + to.shown() + " is inside the source " + from.shown());
        }
    }

    private void print(Invocation call, Place from, Place to, int count) {
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object(isMove() ? "moved" : "copied", Json.string(from.shown()))
                            .and("to", Json.string(to.shown()))
                            .and("count", Json.number(count)));
        } else {
            call.output().remark((isMove() ? "Moved " : "Copied ") + count + " znodes to " + to.shown());
        }
    }

    private record Copy(Plan plan, Apply requests) {}
}
