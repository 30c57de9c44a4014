package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * A plan in a file, which {@code apply} executes exactly, or not at all.
 *
 * <p>The first line has the format, and the second one the servers, the scope, the {@linkplain Premises premises} and
 * the {@linkplain SavedSteps steps}. The file contains nothing that a printed plan hides.
 */
public final class SavedPlan {
    private static final String HEADER = "{\"paddockPlan\":";
    private static final Set<String> FIRST_LINES = Set.of(HEADER + "1}", HEADER + "2}");

    private final Path file;
    private final String text;
    private final SourceNode saved;

    /**
     * The call that has made a plan.
     *
     * @param servers the connect string
     * @param source the file or directory, as typed
     * @param overlays the overlays, as typed
     * @param options the options for reading the source
     * @param revision the revision to record, or an empty string
     */
    public record Call(String servers, String source, List<String> overlays, List<String> options, String revision) {}

    private SavedPlan(Path file, String text, SourceNode saved) {
        this.file = file;
        this.text = text;
        this.saved = saved;
    }

    /** Returns whether a file begins like a saved plan. It does not read from a pipe. */
    public static boolean isOne(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER.length()), StandardCharsets.UTF_8).equals(HEADER);
        } catch (IOException unreadable) {
            // The attempt to read it as a source reports the reason.
            return false;
        }
    }

    /** Returns the contents of the file for a plan. */
    public static String text(Tree tree, Call call, Scope scope, Planned planned, Map<String, String> environment)
            throws KeeperException, InterruptedException {
        Plan plan = planned.plan();
        DesiredTree desired = planned.desired();
        List<String> secrets = List.copyOf(desired.secretSources());
        SavedSteps steps = new SavedSteps(scope, applier(scope), () -> desired);
        List<PlanStep> shown = PublicPlan.of(plan, RuleProtection.of(tree, scope.root())::covers)
                .changes();
        List<Json> changes = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            changes.add(steps.json(plan.changes().get(i), shown.get(i), secrets));
        }
        if (steps.needsSource()
                && (SourceReader.isStream(call.source())
                        || call.overlays().stream().anyMatch(SourceReader::isStream))) {
            throw ShellFailure.usage("Cannot save this plan: it must not contain protected data, and 'apply' could not"
                    + " read standard input or a pipe again. Put the source into a file, or use $secret");
        }
        Map<String, Content> values = new HashMap<>();
        desired.znodes().values().forEach(znode -> values.put(znode.supply().secret(), znode.content()));
        Map<String, String> stored = storedSecrets(desired, plan);
        List<Content> hidden = new ArrayList<>(steps.hidden());
        secrets.stream()
                .filter(secret -> !stored.containsKey(secret))
                .forEach(secret -> hidden.add(values.get(secret)));
        List<String> named = new ArrayList<>();
        desired.znodes().keySet().forEach(path -> named.add(ZnodePaths.under(scope.root(), path)));
        // A shorter list deletes znodes even without --prune.
        plan.changes().forEach(change -> named.add(change.path()));
        Map<String, Json> stamps = new LinkedHashMap<>();
        Premises.of(tree, scope, named, plan.actual()).forEach((path, at) -> stamps.put(path, Json.string(at)));
        Json json = plan.ownership()
                .addedTo(header(call, scope))
                .and(Binding.FIELD, Binding.json(tree.identity(scope.root())))
                .and(
                        "secretSources",
                        Json.strings(secrets.stream().map(SavedPlan::portable).toList()))
                .and(
                        "storedAt",
                        Json.strings(secrets.stream()
                                .map(secret -> stored.getOrDefault(secret, ""))
                                .toList()))
                .and(
                        "check",
                        SecretCheck.of(hidden, call.servers() + " " + scope.root(), environment)
                                .json())
                .and("secrets", Json.strings(plan.secrets()))
                .and("recordChanges", Json.bool(plan.isMarkerStale()))
                .and("notInSource", Json.strings(plan.extra()))
                .and("mayPrune", Json.bool(plan.isExtraOwned()))
                .and("warnings", Json.strings(plan.warnings()))
                .and("changes", Json.array(changes))
                .and("read", Json.object(stamps));
        // Earlier shells would compare the hash of the applier with a checksum that lacks it.
        return HEADER + (applier(scope).isEmpty() ? scope.fileFormat() : 2) + "}\n" + json + "\n";
    }

    /** Returns a znode for each secret that is stored already. Such a secret needs no checksum in the file. */
    private static Map<String, String> storedSecrets(DesiredTree desired, Plan plan) {
        Map<String, String> paths = new HashMap<>();
        desired.znodes().forEach((relative, znode) -> {
            FetchedZnode there = plan.actual().get(ZnodePaths.under(plan.root(), relative));
            if (!znode.supply().secret().isEmpty()
                    && there != null
                    && there.content().equals(znode.content())) {
                paths.putIfAbsent(znode.supply().secret(), there.path());
            }
        });
        return paths;
    }

    /** A plan with the source that it was made of. */
    public record Planned(Plan plan, DesiredTree desired) {}

    private static Json header(Call call, Scope scope) {
        return scope.origin()
                .addedTo(Json.object("servers", Json.string(call.servers())))
                .and("root", Json.string(scope.root()))
                .and("source", Json.string(scope.source()))
                .and("profile", Json.string(scope.declaration().profile()))
                .and("declared", Json.bool(scope.isDeclared()))
                .and(
                        "applier",
                        Json.strings(applier(scope).stream().map(Id::getId).toList()))
                .and("revision", Json.string(call.revision()))
                .and("record", Json.string(scope.hasMarkerOutside() ? scope.marker() : ""))
                .and("prune", Json.bool(scope.isPruning()))
                .and("adopt", Json.bool(scope.isAdopting()))
                .and("protected", Json.strings(scope.protectedPaths()))
                .and("directory", Json.string(Path.of("").toAbsolutePath().toString()))
                .and("file", Json.string(relative(call.source())))
                .and(
                        "overlays",
                        Json.strings(call.overlays().stream()
                                .map(SavedPlan::relative)
                                .toList()))
                .and("options", Json.strings(call.options()));
    }

    /** Returns the user for whom somebody else has made the plan, without knowing the password. */
    private static List<Id> applier(Scope scope) {
        return scope.identities().stream()
                .filter(id -> HiddenAcl.isHidden(List.of(new ACL(0, id))))
                .toList();
    }

    /** Returns that user as a hidden identity, or none if the plan is for the session that has made it. */
    public List<Id> applier() {
        return saved.textsOf("applier").stream().map(id -> new Id("digest", id)).toList();
    }

    /** Returns the ensemble of the plan. */
    public Binding binding() {
        return new Binding(saved);
    }

    private static String portable(String secret) {
        return secret.startsWith("@") ? "@" + relative(secret.substring(1)) : secret;
    }

    /** The job that applies a plan may have its checkout in another directory. */
    private static String relative(String name) {
        Path here = Path.of("").toAbsolutePath();
        Path path = Path.of(name).toAbsolutePath();
        return path.startsWith(here) ? "./" + here.relativize(path) : name;
    }

    /** Reads a file for which {@link #isOne} holds. */
    public static SavedPlan read(Path file) {
        String text = InputFiles.read(file);
        String[] lines = text.split("\\R", 2);
        if (!FIRST_LINES.contains(lines[0]) || lines.length < 2) {
            throw SourceNode.failure(file.toString(), "not a saved plan of format 1 or 2; plan again with this shell");
        }
        return new SavedPlan(file, text, JsonSource.parse(file.toString(), "\n" + lines[1]));
    }

    /** Returns the call that has made the plan, with the files where they are now. */
    public Call call() {
        String revision = saved.textOf("revision");
        return new Call(
                saved.textOf("servers"),
                located(saved.textOf("file")),
                saved.textsOf("overlays").stream().map(this::located).toList(),
                saved.textsOf("options"),
                // The digest of the source would depend on its secrets.
                revision.isEmpty() ? Digest.of(Content.of(text)).substring(0, Digest.SHORT) : revision);
    }

    private String located(String name) {
        return Files.exists(Path.of(name))
                ? name
                : Path.of(saved.textOf("directory")).resolve(name).toString();
    }

    /** Returns the scope of the plan for a session with these identities. */
    public Scope scope(List<Id> identities) {
        Origin origin = Origin.read(saved);
        Declaration declaration = saved.textOf("declared").equals("true")
                ? new Declaration(saved.textOf("source"), saved.textOf("root"), saved.textOf("profile"))
                : Declaration.NONE;
        Scope scope = new Scope(
                        saved.textOf("root"),
                        saved.textOf("source"),
                        saved.textOf("prune").equals("true"),
                        saved.textOf("adopt").equals("true"),
                        saved.textsOf("protected"),
                        Integer.MAX_VALUE,
                        identities)
                .withSource(saved.textOf("source"), origin.with(declaration))
                .on(saved.textOf("servers"));
        return saved.textOf("record").isEmpty() ? scope : scope.withMarker(saved.textOf("record"));
    }

    /** Fails if a znode that the plan has read is no longer the same. */
    public void requireCurrent(Tree tree, Scope scope, NavigableMap<String, FetchedZnode> actual)
            throws KeeperException, InterruptedException {
        Map<String, String> stamps = new HashMap<>();
        field("read").children().forEach((path, stamp) -> stamps.put(path, stamp.text()));
        Premises.requireEqual(scope.root(), stamps, Premises.of(tree, scope, Premises.named(scope, stamps), actual));
    }

    /**
     * Returns the plan with its hidden parts. Fails if one of them has changed.
     *
     * @param actual the znodes that have passed {@link #requireCurrent}
     * @param source reads the source; only a plan with protected data or the hashes of other users calls it
     */
    public Plan plan(
            Scope scope,
            NavigableMap<String, FetchedZnode> actual,
            Map<String, String> environment,
            Supplier<DesiredTree> source) {
        List<String> names = saved.textsOf("secretSources");
        List<Content> secrets = names.stream()
                .map(name -> name.startsWith("@") ? "@" + located(name.substring(1)) : name)
                .map(name -> DesiredTree.secret(environment, name, file.toString()))
                .toList();
        List<DesiredTree> once = new ArrayList<>();
        SavedSteps steps = new SavedSteps(scope, applier(), () -> {
            if (once.isEmpty()) {
                once.add(source.get());
            }
            return once.get(0);
        });
        List<PlanStep> changes = new ArrayList<>();
        for (SourceNode entry : field("changes").list()) {
            try {
                changes.add(steps.step(entry, actual, names, secrets));
            } catch (IllegalArgumentException e) {
                throw SourceNode.failure(entry.where(), "the saved plan is corrupt: " + e.getMessage());
            }
        }
        requireSameSecrets(secrets, steps, actual, environment);
        return new Plan(
                scope.root(),
                changes,
                saved.textsOf("notInSource"),
                saved.textOf("mayPrune").equals("true"),
                actual,
                saved.textsOf("secrets"),
                saved.textOf("recordChanges").equals("true"),
                saved.textsOf("warnings"),
                Ownership.read(saved));
    }

    private void requireSameSecrets(
            List<Content> secrets,
            SavedSteps steps,
            Map<String, FetchedZnode> actual,
            Map<String, String> environment) {
        List<String> names = saved.textsOf("secretSources");
        List<String> paths = saved.textsOf("storedAt");
        if (paths.size() != names.size()) {
            throw SourceNode.failure(file.toString(), "the saved plan is corrupt: storedAt does not fit its secrets");
        }
        List<Content> hidden = new ArrayList<>(steps.hidden());
        List<String> suspects = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            FetchedZnode there = paths.get(i).isEmpty() ? null : actual.get(paths.get(i));
            if (there == null) {
                hidden.add(secrets.get(i));
                suspects.add(names.get(i));
            } else if (!there.content().equals(secrets.get(i))) {
                throw changedSecret(List.of(names.get(i)));
            }
        }
        SecretCheck check = SecretCheck.read(field("check"));
        if (!check.matches(hidden, environment)) {
            suspects.addAll(steps.origins());
            if (check.hasKey()) {
                suspects.add(SecretCheck.KEY_VARIABLE);
            }
            throw changedSecret(suspects);
        }
    }

    private static ShellFailure changedSecret(List<String> suspects) {
        return ShellFailure.refused("The plan is out of date: a secret from " + String.join(" or ", suspects)
                + " has changed since it was made; nothing was changed. Plan again.");
    }

    private SourceNode field(String name) {
        SourceNode field = saved.children().get(name);
        if (field == null) {
            throw SourceNode.failure(file.toString(), "the saved plan is corrupt: the field " + name + " is missing");
        }
        return field;
    }
}
