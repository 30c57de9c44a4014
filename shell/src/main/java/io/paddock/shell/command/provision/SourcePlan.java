package io.paddock.shell.command.provision;

import io.paddock.provision.Declaration;
import io.paddock.provision.DesiredTree;
import io.paddock.provision.Marker;
import io.paddock.provision.Origin;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanSlips;
import io.paddock.provision.Planner;
import io.paddock.provision.Scope;
import io.paddock.provision.SourceFormat;
import io.paddock.provision.SourceReader;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ProvisionOptions;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/**
 * The plan for the source that {@code plan} or {@code apply} names.
 *
 * @param scope names the source that the marker records afterwards
 * @param keptRevision the revision that stays recorded, because the plan only renames the owner
 */
record SourcePlan(Scope scope, Plan plan, DesiredTree desired, Optional<String> keptRevision) {

    /** Adds the options and the argument that both commands have. */
    static Syntax options(Syntax syntax) {
        return ProvisionOptions.scope(ProvisionOptions.source(syntax))
                .value("name", "only rename this owner of the subtree to the source; adopts nothing", "--rename-from")
                .flag("confirm that the overlays differ from those of the last apply", "--new-overlays")
                .argument(
                        "source",
                        "a directory, a .yaml, .json, .properties or .env file, - for YAML on standard input, or a saved plan");
    }

    /** Reads the source and the znodes. Changes nothing. */
    static SourcePlan of(Invocation call) throws KeeperException, InterruptedException {
        if (call.has("--rename-from") && call.has("--adopt")) {
            throw call.usage("--rename-from cannot be combined with --adopt");
        }
        ProvisionOptions.Source source = ProvisionOptions.readWithDeclaration(call, call.argument(0));
        DesiredTree desired = source.tree();
        Scope typed = SourceScope.of(call, call.argument(0), source);
        Scope scope = ProvisionOptions.withRoom(call, call.zooKeeper(), typed, desired);
        Planner planner = new Planner(scope, new ClientTree(call.zooKeeper()));
        NavigableMap<String, FetchedZnode> actual = ProvisionOptions.actual(call, call.zooKeeper(), planner);
        if (call.has("--rename-from")) {
            Plan plan = planner.renaming(call.value("--rename-from").orElseThrow(), actual);
            Marker marker = planner.marker(actual).orElseThrow();
            Origin origin = marker.origin().with(scope.declaration());
            return new SourcePlan(
                    scope.withSource(scope.source(), origin), plan, desired, Optional.of(marker.revision()));
        }
        Plan plan = planner.plan(
                ProvisionOptions.numbered(call, desired),
                actual,
                planner.markers(new ClientTree(call.zooKeeper()), actual));
        Plan confirmed = planner.changedOverlays(actual)
                .map(change -> confirmed(call, plan, change))
                .orElse(plan);
        PlanSlips.refuseForgottenAcls(new ClientTree(call.zooKeeper()), desired, plan);
        if (call.name().equals("plan")
                && !call.has("--source")
                && scope.declaration().name().isEmpty()) {
            call.output().advice("Hint: only its full path identifies this source. " + advice(call, scope));
        }
        return new SourcePlan(scope, confirmed, desired, Optional.empty());
    }

    /** A wrong overlay that only adds znodes does harm too, and the record would accept it from then on. */
    private static Plan confirmed(Invocation call, Plan plan, String change) {
        if (call.has("--new-overlays")) {
            return plan.withWarning(change).withStaleMarker();
        }
        if (plan.isEmpty() && !plan.isMarkerStale()) {
            return plan;
        }
        throw ShellFailure.refused(change + "; nothing was changed. If you mean that, add --new-overlays once");
    }

    private static String advice(Invocation call, Scope scope) {
        String file = call.argument(0);
        Optional<SourceFormat> format = Files.isDirectory(Path.of(file))
                ? Optional.empty()
                : call.value("--format")
                        .flatMap(SourceFormat::named)
                        .or(() -> SourceReader.formatOf(file))
                        .or(() -> Optional.of(SourceFormat.ZKUI));
        Declaration declaration = new Declaration(
                scope.source(),
                scope.root(),
                call.session().profileName(),
                call.value("--record").map(call::absolute).orElse(""));
        return "To declare the source, " + declaration.advice(file, format);
    }
}
