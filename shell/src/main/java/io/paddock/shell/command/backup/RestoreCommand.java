package io.paddock.shell.command.backup;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.provision.Apply;
import io.paddock.provision.DesiredTree;
import io.paddock.provision.Marker;
import io.paddock.provision.Markers;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanStep;
import io.paddock.provision.Planner;
import io.paddock.provision.Restoration;
import io.paddock.provision.Scope;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.PastSubtree;
import io.paddock.shell.command.PlanWriter;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.SavedSubtree;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.ServerExtension;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** Brings back a subtree from the past of a server, or from a backup. */
public final class RestoreCommand implements ShellCommand {

    private static final Pattern SEQUENTIAL = Pattern.compile("\\d{10}$");

    /**
     * @param root the path at which the znodes were
     * @param hasAllNumbers whether the tree continues after the sequence numbers that were used since
     */
    private record Earlier(DesiredTree tree, String root, Collection<FetchedZnode> znodes, boolean hasAllNumbers) {

        Map<String, Long> czxidsAt(String target) {
            return znodes.stream()
                    .filter(znode -> !znode.isEphemeral())
                    .collect(Collectors.toMap(
                            znode -> pathAt(target, znode),
                            znode -> znode.stat().getCzxid()));
        }

        /** Returns the znodes that had sequential children, or children that were gone, as a lock or a queue has. */
        Set<String> numberingParentsAt(String target) {
            Map<String, Long> named = znodes.stream()
                    .map(FetchedZnode::path)
                    .filter(path ->
                            !path.equals(root) && !SEQUENTIAL.matcher(path).find())
                    .collect(Collectors.groupingBy(ZnodePaths::parent, Collectors.counting()));
            return znodes.stream()
                    .filter(znode -> znode.sequence() > named.getOrDefault(znode.path(), 0L))
                    .map(znode -> pathAt(target, znode))
                    .collect(Collectors.toSet());
        }

        private String pathAt(String target, FetchedZnode znode) {
            return ZnodePaths.under(target, ZnodePaths.relative(root, znode.path()));
        }
    }

    @Override
    public Syntax syntax() {
        return PlanWriter.options(PastRequest.options(Slips.wholeTree(
                        Syntax.named("restore", "Brings back a subtree as it was earlier, or as a backup has it."))))
                .value("file", "read this backup file instead of the server's past", "--from")
                .flag("also remove the znodes that were created since", "--prune")
                .value(Syntax.PATH, "restore to this path instead", "--into")
                .value("choice", "keep or overwrite the znodes that were created again", "--recreated")
                .flag("also restore the ACLs of existing znodes", "--acls")
                .flag("give returning znodes their users' present passwords", "--new-passwords")
                .flag("with --yes: accept that changed ACLs give the restored data other readers", "--new-readers")
                .flag(ProvisionOptions.NO_NUMBERS, "--no-numbers")
                .flag("with --yes: accept that sequence numbers may be used again", "--reuse-numbers")
                .flag("only print the plan", "--dry-run")
                .argument(Syntax.PATH, "the root of the subtree")
                .example("restore /app --at 15m", "asks first, keeps a rollback file")
                .example("restore /app --before 0x100000007", "with a zxid from 'log'")
                .example("restore /app --from a.snapshot", "from a backup");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        Optional<Moment> at = PastRequest.at(call);
        if (at.isEmpty() && !call.has("--from")) {
            throw call.usage(
                    "Choose the state with --at, --before or --from. 'snapshot restore' replaces the whole tree");
        }
        if (call.value("--from").equals(Optional.of(""))) {
            throw call.usage("--from is empty; name a backup file, or choose a state of the past with --at");
        }
        if (call.value("--into").equals(Optional.of(""))) {
            throw call.usage(
                    "Path length must be > 0, but --into is empty; name a znode, or leave it out to restore in place");
        }
        Set<Restoration.Option> options = options(call);
        String source = DoubtfulPath.argument(call, 0);
        call.value("--into")
                .filter(typed -> !call.has("--dry-run"))
                .ifPresent(typed -> DoubtfulPath.check(call, typed));
        String root =
                call.value("--into").map(call.session().workingPath()::resolve).orElse(source);
        Slips.checkRoot(call, source.equals("/") ? source : root);
        ZooKeeper client = call.zooKeeper();
        List<ACL> above = Restoration.aclAbove(new ClientTree(client), root);
        long beginNanos = System.nanoTime();
        Earlier earlier = at.isPresent() ? fromPast(call, source, at.get()) : fromBackup(call, source);
        Scope scope = ProvisionOptions.scope(call, root, Scope.NO_OWNER).withDataBytesMax(Integer.MAX_VALUE);
        Planner planner = new Planner(scope, new ClientTree(client));
        NavigableMap<String, FetchedZnode> actual = ProvisionOptions.actual(call, client, planner);
        Markers markers = planner.markers(new ClientTree(client), actual);
        Function<DesiredTree, Plan> planning = tree -> new Restoration(earlier.czxidsAt(root), options)
                .guard(planner.restoration(ProvisionOptions.numbered(call, tree), actual, markers), above);
        Plan plan = planning.apply(earlier.tree());
        PlanWriter writer = new PlanWriter(call);
        Apply apply = writer.prepareRestore(client, scope, plan);
        ProvisionOptions.announce(call, plan);
        // After the plan, which is too long for a screen in this case.
        warnOfWriters(call, root, apply.transactionCount());
        if (plan.isEmpty()) {
            return;
        }
        if (call.has("--dry-run")) {
            throw ShellFailure.silent(ExitStatus.DIFFERENT);
        }
        if (!earlier.hasAllNumbers() && root.equals(source)) {
            refuseReusedNumbers(call, plan, earlier.numberingParentsAt(root));
        }
        writer.confirm();
        Map<String, Integer> used = numbersDuringQuestion(call, root, beginNanos);
        if (!used.isEmpty()) {
            plan = planning.apply(earlier.tree().withNumbers(root, used));
            apply = writer.prepareRestore(client, scope, plan);
        }
        writer.writeConfirmed(call.session().servers(), scope, plan, apply);
    }

    /**
     * A parent that still exists has its own counter. One that returns would repeat the numbers that it gave out after
     * the backup, which may be fencing tokens. Without {@code --yes}, a person reads the warning before the question.
     */
    private static void refuseReusedNumbers(Invocation call, Plan plan, Set<String> parents) {
        if (!call.has("--yes") || call.has("--reuse-numbers") || call.has("--no-numbers")) {
            return;
        }
        for (PlanStep step : plan.changes()) {
            if (step.kind() == PlanStep.Kind.CREATE && parents.contains(step.path())) {
                throw ShellFailure.refused(step.path()
                        + " could repeat the sequence numbers that it gave out after the backup; nothing was changed."
                        + " To accept that, add --reuse-numbers");
            }
        }
    }

    private static void warnOfWriters(Invocation call, String root, int transactions)
            throws KeeperException, InterruptedException {
        if (transactions > 1 && !ServerExtension.raisesSequences(call.zooKeeper())) {
            call.output()
                    .remark("Warning: this takes " + transactions + " transactions. Stop the writers of " + root
                            + " first: in between, they could get a sequence number that was used before");
        }
    }

    /** A lock's container may come and go while the user reads the plan. */
    private static Map<String, Integer> numbersDuringQuestion(Invocation call, String root, long beginNanos)
            throws KeeperException, InterruptedException {
        if (call.has("--yes") || call.has("--no-numbers") || !ServerExtension.raisesSequences(call.zooKeeper())) {
            return Map.of();
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNanos) + 1;
        return numbersSince(call, root, new Moment(Moment.Kind.AGE, seconds), "plan")
                .highest();
    }

    private static Set<Restoration.Option> options(Invocation call) {
        Set<Restoration.Option> options = EnumSet.noneOf(Restoration.Option.class);
        call.value("--recreated")
                .ifPresent(choice -> options.add(
                        switch (choice) {
                            case "keep" -> Restoration.Option.KEEP_RECREATED;
                            case "overwrite" -> Restoration.Option.OVERWRITE_RECREATED;
                            default -> throw call.usage("--recreated must be keep or overwrite");
                        }));
        if (call.has("--acls") && call.has("--new-passwords")) {
            throw call.usage("--acls cannot be combined with --new-passwords");
        }
        if (call.has("--acls")) {
            options.add(Restoration.Option.OLD_ACLS);
        }
        if (call.has("--new-passwords")) {
            options.add(Restoration.Option.NEW_PASSWORDS);
        }
        // Without --yes, a person reads the warning before the question.
        if (call.has("--new-readers") || call.has("--dry-run") || !call.has("--yes")) {
            options.add(Restoration.Option.NEW_READERS);
        }
        return options;
    }

    private static Earlier fromPast(Invocation call, String root, Moment at)
            throws KeeperException, InterruptedException {
        PastQuery.Kind kind = call.has("--no-numbers") ? PastQuery.Kind.TREE : PastQuery.Kind.RESTORE;
        PastSubtree past = PastSubtree.read(call, call.zooKeeper(), new PastQuery(kind, root, at));
        if (past.status().zxid() == 0) {
            throw ShellFailure.refused("The ensemble had no transaction yet at "
                    + PastRequest.inWords(0, past.status().timeMs()));
        }
        announce(
                call,
                root,
                PastRequest.inWords(past.status().zxid(), past.status().timeMs()));
        DesiredTree tree = DesiredTree.of(
                        root, Subtree.original(call, past.znodes().values(), ""), past.markers())
                .withNumbers(root, past.numbers());
        return new Earlier(tree, root, past.znodes().values(), true);
    }

    private static Earlier fromBackup(Invocation call, String root) throws KeeperException, InterruptedException {
        String savedRoot = ServerExtension.serverPath(call.zooKeeper(), root);
        Markers markers = Markers.of(List.of());
        SavedSubtree saved = SavedSubtree.read(
                Path.of(call.value("--from").orElseThrow()),
                savedRoot,
                path -> ZnodePaths.name(path).equals(Marker.NAME),
                markers);
        announce(
                call,
                root,
                PastRequest.inWords(saved.backup().zxid(), saved.backup().timeMs()));
        DesiredTree tree =
                DesiredTree.of(savedRoot, Subtree.original(call, saved.znodes(), ""), markers.andAmong(saved.znodes()));
        // By time, because the backup may be from another ensemble.
        if (call.has("--no-numbers")) {
            return new Earlier(tree, savedRoot, saved.znodes(), false);
        }
        Numbers later = numbersSince(call, root, Moment.ofTime(saved.backup().timeMs() - 1), "backup");
        return new Earlier(tree.withNumbers(root, later.highest()), savedRoot, saved.znodes(), later.isComplete());
    }

    private static void announce(Invocation call, String root, String moment) {
        call.output().remark("Plan for " + root + " as of " + moment + ":");
    }

    /** A backup is also of use where the past is not, so the result may be incomplete. */
    private static Numbers numbersSince(Invocation call, String root, Moment saved, String event)
            throws KeeperException, InterruptedException {
        String warning = "Warning: sequence numbers that were used after the " + event + " may be used again (";
        try {
            PastSubtree later =
                    PastSubtree.read(call, call.zooKeeper(), new PastQuery(PastQuery.Kind.NUMBERS, root, saved));
            if (!later.status().message().isEmpty()) {
                call.output().remark(warning + later.status().message() + ")");
            }
            return new Numbers(later.numbers(), later.status().message().isEmpty());
        } catch (ShellFailure unavailable) {
            call.output().remark(warning + unavailable.getMessage() + ")");
            return new Numbers(Map.of(), false);
        }
    }

    private record Numbers(Map<String, Integer> highest, boolean isComplete) {}
}
