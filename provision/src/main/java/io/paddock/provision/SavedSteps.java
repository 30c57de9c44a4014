package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Converts the steps of a saved plan to JSON and back. Hidden data and password hashes stay out of the file: a step
 * names the {@code $secret}, the session or the source that has them. Used once, for one direction.
 */
final class SavedSteps {
    private static final String SOURCE = "source";
    private static final String SESSION = "session";

    private final Scope scope;
    private final Supplier<DesiredTree> source;

    /** The user whose hash the review did not know, if any. */
    private final List<Id> applier;

    /** The values that the file lacks, in the order of the steps. */
    private final List<Content> hidden = new ArrayList<>();

    /** Their origins in words. */
    private final Set<String> origins = new TreeSet<>();

    /** Creates a converter, which calls {@code source} only for a step that needs it. */
    SavedSteps(Scope scope, List<Id> applier, Supplier<DesiredTree> source) {
        this.applier = applier;
        this.scope = scope;
        this.source = source;
    }

    List<Content> hidden() {
        return List.copyOf(hidden);
    }

    List<String> origins() {
        return List.copyOf(origins);
    }

    /** Returns whether a step so far has needed the source. */
    boolean needsSource() {
        return origins.contains("the " + SOURCE);
    }

    /**
     * Returns a step as JSON.
     *
     * @param shown the step as {@link PublicPlan} has it
     * @param secrets the sources of the secrets, among which a step names its own by number
     */
    Json json(PlanStep step, PlanStep shown, List<String> secrets) {
        State after = step.after();
        Json json = Json.object("change", Json.string(step.kind().name()))
                .and("path", Json.string(step.path()))
                .and("secret", Json.bool(step.isSecret()));
        if (hasData(step.kind())) {
            String secret = desired(step.path()).supply().secret();
            if (!secret.isEmpty()) {
                json = json.and("secretNumber", Json.number(secrets.indexOf(secret)));
            } else if (after.content().isNull()) {
                json = json.and("base64", Json.NULL);
            } else if (shown.isSecret()) {
                hide(after.content(), SOURCE);
                json = json.and("dataFrom", Json.string(SOURCE));
            } else {
                json = json.and("base64", Json.string(after.content().base64()));
            }
        }
        if (hasAcl(step.kind())) {
            json = withAcl(json, after.acl());
        }
        return json.and("kind", Json.string(after.kind().text())).and("sequence", Json.number(after.sequence()));
    }

    private Json withAcl(Json json, List<ACL> acl) {
        List<ACL> shown = HiddenAcl.hide(acl);
        Json with = json.and("acl", Json.string(AclText.text(shown)));
        if (shown.equals(acl) && acl.stream().noneMatch(entry -> applier.contains(entry.getId()))) {
            return with;
        }
        String origin = withOwnHashes(shown).equals(acl) ? SESSION : SOURCE;
        hide(Content.of(AclText.text(HiddenAcl.hideLike(acl, applier))), origin);
        return with.and("hashesFrom", Json.string(origin));
    }

    /**
     * Returns the step for its JSON.
     *
     * @param actual the znodes, which are as the plan has read them
     * @param names the sources of the secrets
     * @param secrets their values
     */
    PlanStep step(SourceNode entry, Map<String, FetchedZnode> actual, List<String> names, List<Content> secrets) {
        PlanStep.Kind kind = PlanStep.Kind.valueOf(entry.textOf("change"));
        String path = entry.textOf("path");
        FetchedZnode there = actual.get(path);
        if (!ZnodePaths.isWithin(scope.root(), path) || (there == null) != (kind == PlanStep.Kind.CREATE)) {
            throw new IllegalArgumentException("the change of " + path + " does not fit");
        }
        State before = there == null ? State.ABSENT : State.of(there);
        Content content = hasData(kind) ? content(entry, names, secrets) : before.content();
        List<ACL> acl = hasAcl(kind) ? acl(entry) : before.acl();
        int sequence = Integer.parseInt(entry.textOf("sequence"));
        State after = switch (kind) {
            case CREATE ->
                State.wanted(content, acl)
                        .withKind(ZnodeKind.parse(entry.textOf("kind")))
                        .withSequence(sequence);
            case SET, SET_ACL -> State.wanted(content, acl);
            case SET_SEQUENCE -> before.withSequence(sequence);
            case DELETE -> State.ABSENT;
        };
        return new PlanStep(kind, path, before, after, entry.textOf("secret").equals("true"));
    }

    private Content content(SourceNode entry, List<String> names, List<Content> secrets) {
        if (entry.children().containsKey("secretNumber")) {
            int number = Integer.parseInt(entry.textOf("secretNumber"));
            if (number < 0 || number >= secrets.size()) {
                throw new IllegalArgumentException("the secret " + number + " is not listed");
            }
            PlanSlips.refuseEmptySecret(names.get(number), secrets.get(number), entry.where());
            return secrets.get(number);
        }
        if (entry.children().containsKey("dataFrom")) {
            Content content = desired(entry.textOf("path")).content();
            hide(content, SOURCE);
            return content;
        }
        SourceNode data = entry.children().get("base64");
        if (data == null) {
            throw new IllegalArgumentException("a change has no data");
        }
        return RollbackFile.content(data);
    }

    private List<ACL> acl(SourceNode entry) {
        List<ACL> shown = AclText.parse(entry.textOf("acl"));
        String origin = entry.textOf("hashesFrom");
        if (origin.isEmpty()) {
            return shown;
        }
        List<ACL> acl = origin.equals(SESSION)
                ? withOwnHashes(shown)
                : new Planner(scope).resolve(desired(entry.textOf("path")));
        boolean isUnresolved = HiddenAcl.isHidden(acl.stream()
                .filter(part -> !scope.identities().contains(part.getId()))
                .toList());
        if (!HiddenAcl.hide(acl).equals(shown) || (origin.equals(SESSION) && isUnresolved)) {
            throw ShellFailure.refused("The plan gives " + entry.textOf("path") + " the ACL " + AclText.text(shown)
                    + ", but the " + origin + " has other users now; nothing was changed");
        }
        hide(Content.of(AclText.text(HiddenAcl.hideLike(acl, applier))), origin);
        return acl;
    }

    private List<ACL> withOwnHashes(List<ACL> shown) {
        return shown.stream()
                .map(entry -> scope.identities().stream()
                        .map(identity -> new ACL(entry.getPerms(), identity))
                        .filter(own -> HiddenAcl.hide(List.of(own)).contains(entry))
                        .findFirst()
                        .orElse(entry))
                .toList();
    }

    private void hide(Content value, String origin) {
        hidden.add(value);
        origins.add("the " + origin);
    }

    private Desired desired(String path) {
        Desired desired = source.get().znodes().get(ZnodePaths.relative(scope.root(), path));
        if (desired == null) {
            throw ShellFailure.refused(
                    "The plan is out of date: the source no longer has " + path + "; nothing was changed. Plan again.");
        }
        return desired;
    }

    private static boolean hasData(PlanStep.Kind kind) {
        return kind == PlanStep.Kind.CREATE || kind == PlanStep.Kind.SET;
    }

    private static boolean hasAcl(PlanStep.Kind kind) {
        return kind == PlanStep.Kind.CREATE || kind == PlanStep.Kind.SET_ACL;
    }
}
