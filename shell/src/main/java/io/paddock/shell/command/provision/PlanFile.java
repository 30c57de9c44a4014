package io.paddock.shell.command.provision;

import io.paddock.provision.DesiredTree;
import io.paddock.provision.Plan;
import io.paddock.provision.Planner;
import io.paddock.provision.SavedPlan;
import io.paddock.provision.Scope;
import io.paddock.provision.file.TargetFile;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Connects a {@link SavedPlan} with the options of {@code plan} and {@code apply}. */
final class PlanFile {
    /** The options that a saved plan keeps as they were typed. */
    private static final List<String> FLAGS = List.of("--env", "--literal");

    private static final List<String> VALUES = List.of("--format", "--document");

    /** The options that would make another plan. */
    private static final List<String> FIXED = List.of(
            "--overlay",
            "--env",
            "--literal",
            "--format",
            "--document",
            "--record",
            "--no-numbers",
            "--protect",
            "--source",
            "--max-bytes",
            "--rename-from",
            "--new-overlays",
            "--as",
            "--out");

    private final Invocation call;
    private final SavedPlan saved;
    private final Scope scope;

    /** Reads the file that is the argument of a call. Fails if the call means other servers or another plan. */
    PlanFile(Invocation call) throws KeeperException, InterruptedException {
        this.call = call;
        this.saved = SavedPlan.read(Path.of(call.argument(0)));
        ProvisionOptions.useProfile(call, saved.binding().profile(), call.argument(0));
        boolean isReview = call.name().equals("plan") && !saved.applier().isEmpty();
        this.scope = saved.scope(isReview ? saved.applier() : call.session().authenticatedIds());
        Optional<String> mismatch = BindingMismatch.of(saved.binding(), call.session());
        if (mismatch.isPresent()) {
            throw ShellFailure.refused("The plan is for " + mismatch.get() + "; nothing was changed");
        }
        List<String> conflicts =
                new ArrayList<>(FIXED.stream().filter(call::has).toList());
        call.value("--root")
                .filter(root -> root.isEmpty() || !call.absolute(root).equals(scope.root()))
                .ifPresent(root -> conflicts.add("--root"));
        if (call.has("--prune") && !scope.isPruning()) {
            conflicts.add("--prune");
        }
        if (call.has("--adopt") && !scope.isAdopting()) {
            conflicts.add("--adopt");
        }
        if (!conflicts.isEmpty()) {
            throw call.usage(call.argument(0) + " is a saved plan for " + scope.root() + ", which " + conflicts.get(0)
                    + " cannot change; leave it out, or plan again");
        }
    }

    /** Returns whether the argument of a call is a saved plan. */
    static boolean isGiven(Invocation call) {
        return !call.argument(0).equals("-") && SavedPlan.isOne(Path.of(call.argument(0)));
    }

    /** Deletes an earlier plan at {@code --out}, which nobody must apply if this one fails. Keeps any other file. */
    static void clear(Invocation call, String name) {
        Path file = Path.of(name);
        if (name.isEmpty() || TargetFile.isStandardOutput(file) || Files.isDirectory(file)) {
            throw call.usage("--out needs the name of a file");
        }
        try {
            if (SavedPlan.isOne(file)) {
                Files.delete(file.toRealPath());
            } else if (Files.isRegularFile(file) && Files.size(file) > 0) {
                throw ShellFailure.refused(name + " exists and is not a saved plan; choose another name for --out");
            }
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot replace " + name + ": " + FileFailures.reason(e));
        }
    }

    /** Saves the plan of a call. */
    static void save(Invocation call, String name, SourcePlan planned) throws KeeperException, InterruptedException {
        List<String> options = new ArrayList<>(FLAGS.stream().filter(call::has).toList());
        VALUES.forEach(option -> call.values(option).forEach(value -> options.addAll(List.of(option, value))));
        SavedPlan.Call typed = new SavedPlan.Call(
                call.session().servers(),
                call.argument(0),
                call.values("--overlay"),
                options,
                planned.keptRevision().or(() -> call.value("--revision")).orElse(""));
        byte[] bytes = SavedPlan.text(
                        new ClientTree(call.zooKeeper()),
                        typed,
                        planned.scope(),
                        new SavedPlan.Planned(planned.plan(), planned.desired()),
                        call.host().environment())
                .getBytes(StandardCharsets.UTF_8);
        try {
            TargetFile.write(Path.of(name), out -> out.write(bytes));
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot write " + name + ": " + FileFailures.reason(e));
        }
        call.output().remark("The plan is saved in " + name);
    }

    Scope scope() {
        return scope;
    }

    String revision() {
        return call.value("--revision").orElse(saved.call().revision());
    }

    /** Returns the plan. Fails if a znode or a secret that it has read has changed. */
    Plan plan() throws KeeperException, InterruptedException {
        return saved.plan(scope, requireCurrent(), call.host().environment(), this::readSource);
    }

    /** Returns the znodes. Fails if one that the plan has read has changed. */
    NavigableMap<String, FetchedZnode> requireCurrent() throws KeeperException, InterruptedException {
        // This server may lag behind the one that has taken a hotfix.
        call.zooKeeper().sync("/");
        NavigableMap<String, FetchedZnode> actual = ProvisionOptions.actual(call, call.zooKeeper(), new Planner(scope));
        saved.requireCurrent(new ClientTree(call.zooKeeper()), scope, actual);
        return actual;
    }

    private DesiredTree readSource() {
        SavedPlan.Call typed = saved.call();
        List<String> words = new ArrayList<>(typed.options());
        typed.overlays().forEach(overlay -> words.addAll(List.of("--overlay", overlay)));
        words.addAll(List.of("--", typed.source()));
        Syntax syntax = ProvisionOptions.source(Syntax.named(call.name(), "")).argument("source", "");
        call.output().remark("Reading the protected data from " + typed.source());
        return ProvisionOptions.read(new Invocation(call.host(), syntax, syntax.parse(words)), typed.source());
    }
}
