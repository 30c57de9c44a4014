package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.file.OwnerOnlyFiles;
import io.paddock.provision.file.TargetFile;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.EnsembleIdentity;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The znodes that an apply replaces, in a file that only its owner can read.
 *
 * <p>The file contains digests of what the apply wrote, so that a rollback can detect later changes.
 */
public final class RollbackFile {
    static final String REJECTED_ACLS = "rejectedAcls";

    private static final Pattern LINE_END = Pattern.compile("\\R");

    private RollbackFile() {}

    /** The options of a rollback. */
    public enum Option {
        /** Also overwrites later changes. */
        FORCE,
        /** Leaves the znodes that have changed since as they are. */
        KEEP_CHANGED,
        /** Does not restore sequence numbers. */
        NO_NUMBERS
    }

    /** The ensemble of an apply, with its connect string. */
    public record Target(String servers, EnsembleIdentity identity) {}

    /** Fails if the file could not restore the ACLs of the znodes that the plan deletes. Returns warnings otherwise. */
    public static List<String> check(Plan plan) {
        List<FetchedZnode> deleted = plan.changes().stream()
                .filter(change -> change.kind() == PlanStep.Kind.DELETE)
                .map(change -> plan.actual().get(change.path()))
                .toList();
        HiddenAcl.refuse(deleted, ", or keep no rollback file with --no-backup");
        return deleted.stream().allMatch(znode -> znode.kind().isKnown())
                ? List.of()
                : List.of(Original.KINDS_HIDDEN + "; a rollback creates persistent znodes");
    }

    /**
     * Writes the file, which must be missing or empty, for a plan on these servers.
     */
    public static void write(Path file, Target target, Scope scope, Plan plan, Apply apply)
            throws InterruptedException {
        Json progress = Json.object("progress", Json.string(new Journal(0, 0, apply.stepCount()).text()));
        create(file, text(progress, target, scope, plan, apply));
    }

    /** @param beginning the first fields, which are none if nobody will record the progress of the apply */
    static String text(Json beginning, Target target, Scope scope, Plan plan, Apply apply) {
        FetchedZnode marker =
                plan.actual().getOrDefault(scope.usualMarker(), plan.actual().get(scope.marker()));
        int markerStep = Math.max(
                apply.stepOf(PlanStep.Kind.CREATE, scope.marker()), apply.stepOf(PlanStep.Kind.SET, scope.marker()));
        Json body = beginning
                .and("servers", Json.string(target.servers()))
                .and(Binding.FIELD, Binding.json(target.identity()))
                .and("profile", Json.string(scope.declaration().profile()))
                .and("source", Json.string(scope.source()))
                .and("recordStep", Json.number(markerStep))
                .and(
                        "recordBefore",
                        Json.string(
                                marker == null ? "" : marker.content().text().orElse("")))
                .and("recordMzxid", Json.hex(marker == null ? 0 : marker.stat().getMzxid()))
                .and(
                        "parents",
                        Json.strings(
                                apply.parents().stream().map(PlanStep::path).toList()))
                .and("root", Json.string(plan.root()))
                .and("record", Json.string(scope.hasMarkerOutside() ? scope.marker() : ""))
                .and("owned", Json.bool(!scope.source().equals(Scope.NO_OWNER)))
                .and("ownsPart", Json.bool(plan.ownership().isPartial()))
                .and("ownedBefore", ownedBeforeAdoption(scope, plan))
                .and("protected", Json.strings(scope.protectedPaths()));
        Planner planner = new Planner(scope);
        if (scope.isAdopting()
                && planner.marker(plan.actual())
                        .filter(other -> !other.isOf(scope))
                        .isPresent()) {
            body = body.and(
                    "earlierOwner",
                    planner.ownership(plan.actual()).orElseThrow().addedTo(Json.object(Map.of())));
        }
        // The first line contains only the format of the second one.
        StringBuilder text = new StringBuilder(Json.object("format", Json.number(scope.fileFormat())) + "\n" + body);
        text.replace(text.length() - 1, text.length(), ",\"changes\":[");
        Map<String, FetchedZnode> actual = new HashMap<>(plan.actual());
        String separator = "";
        for (PlanStep change : plan.changes()) {
            // A sequence number cannot be lowered again.
            if (change.kind() != PlanStep.Kind.SET_SEQUENCE) {
                append(text.append(separator), change, actual, apply);
                separator = ",";
            }
        }
        return text.append("]}\n").toString();
    }

    private static void create(Path file, String text) throws InterruptedException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            if (Files.isRegularFile(file) && Files.size(file) == 0) {
                TargetFile.write(file, out -> out.write(bytes));
                return;
            }
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                throw ShellFailure.usage("The rollback file " + file
                        + " already exists, and is no regular file; name one, or keep none with --no-backup");
            }
            OwnerOnlyFiles.createFolders(file.toAbsolutePath().getParent());
            OwnerOnlyFiles.create(file, bytes);
            OwnerOnlyFiles.force(file);
        } catch (FileAlreadyExistsException e) {
            throw ShellFailure.usage("The rollback file " + file + " already exists");
        } catch (IOException e) {
            throw ShellFailure.usage("Cannot write the rollback file " + file + ": " + FileFailures.reason(e)
                    + "; nothing was changed." + " Name another file with --backup, or keep none with --no-backup");
        }
    }

    /** Replaces the identity in a file. On ZooKeeper, the apply may have created the first landmark or deleted the last. */
    public static void rebind(Path file, EnsembleIdentity before, EnsembleIdentity after)
            throws IOException, InterruptedException {
        String text = Files.readString(file)
                .replace(Binding.json(before).toString(), Binding.json(after).toString());
        TargetFile.write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Adds the znodes whose ACLs the server has rejected, which the {@link Journal} cannot tell from their group. */
    public static void addRejectedAcls(Path file, List<String> paths) throws IOException, InterruptedException {
        String before = Files.readString(file);
        String text = before.substring(0, before.lastIndexOf('}')) + "," + Json.string(REJECTED_ACLS) + ":"
                + Json.strings(paths) + "}\n";
        TargetFile.write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the children that the source owned, or null unless the plan gives it the whole subtree by adoption. */
    private static Json ownedBeforeAdoption(Scope scope, Plan plan) {
        if (plan.ownership().isPartial()) {
            return Json.NULL;
        }
        Ownership before = Claim.withoutAdoption(scope, plan.actual(), new Planner(scope).marker(plan.actual()));
        return before.equals(plan.ownership()) ? Json.NULL : Json.strings(before.children());
    }

    /** Returns false for the file of a restore, which writes no marker of its own. */
    static boolean isOwned(SourceNode backup) {
        SourceNode owned = backup.children().get("owned");
        return owned == null || owned.text().equals("true");
    }

    static Undo parse(SourceNode entry) {
        try {
            return Undo.of(entry);
        } catch (IllegalArgumentException e) {
            throw SourceNode.failure(entry.where(), "not a rollback file: this change has an invalid value");
        }
    }

    static SourceNode field(SourceNode node, String name) {
        SourceNode field = node.children().get(name);
        if (field == null) {
            throw SourceNode.failure(node.where(), "not a rollback file: the field " + name + " is missing");
        }
        return field;
    }

    /** A file from the console has the written data instead of its digest. */
    static String afterDigest(SourceNode entry) {
        SourceNode data = entry.children().get("afterBase64");
        return data == null ? field(entry, "afterDigest").text() : Digest.of(content(data));
    }

    static Content content(SourceNode data) {
        return data.kind() == SourceNode.Kind.NOTHING
                ? Content.NULL
                : Content.ofNullable(Base64.getDecoder().decode(data.text()));
    }

    static State state(SourceNode node) {
        Content content = content(field(node, "base64"));
        State state = State.wanted(content, AclText.parse(field(node, "acl").text()));
        // Files of releases before 0.4.0 have neither field.
        return node.children().containsKey("kind")
                ? state.withKind(ZnodeKind.parse(field(node, "kind").text()))
                        .withSequence(Integer.parseInt(field(node, "sequence").text()))
                : state.withSequence(Sequences.NOT_GIVEN);
    }

    /** Returns the fields of a file. Its list of changes is empty, because each goes to {@code changes} at once. */
    static SourceNode read(Path file, Consumer<SourceNode> changes) {
        if (file.toString().toLowerCase(Locale.ROOT).endsWith(".snapshot")) {
            throw ShellFailure.usage(file + " is a backup of the whole tree: restore it with 'snapshot restore'");
        }
        if (SavedPlan.isOne(file)) {
            throw ShellFailure.usage(file + " is a saved plan; the rollback file is the one that 'apply' has written");
        }
        String text = InputFiles.read(file);
        Matcher lineEnd = LINE_END.matcher(text);
        boolean hasBody = lineEnd.find();
        SourceNode header = JsonSource.parse(file.toString(), hasBody ? text.substring(0, lineEnd.start()) : text);
        boolean isKnown = header.children().containsKey("format")
                && field(header, "format").text().matches("[12]");
        if (!isKnown || !hasBody) {
            throw SourceNode.failure(file.toString(), "not a rollback file of format 1 or 2");
        }
        return JsonSource.parse(file.toString(), text.substring(lineEnd.end()), Map.of("changes", changes));
    }

    /** Writes the text itself, because objects for all fields of a large plan would take longer than its requests. */
    private static void append(StringBuilder text, PlanStep change, Map<String, FetchedZnode> actual, Apply apply) {
        text.append("{\"change\":\"").append(change.kind().name());
        text.append("\",\"path\":").append(Json.string(change.path()));
        text.append(",\"secret\":").append(change.isSecret());
        text.append(",\"step\":").append(apply.stepOf(change.kind(), change.path()));
        if (change.kind() != PlanStep.Kind.CREATE) {
            State before = change.before();
            text.append(",\"before\":{\"base64\":");
            text.append(
                    before.content().isNull() ? "null" : '"' + before.content().base64() + '"');
            text.append(",\"acl\":").append(Json.string(AclText.text(before.acl())));
            text.append(",\"kind\":").append(Json.string(before.kind().text()));
            text.append(",\"sequence\":").append(before.sequence());
            text.append("},\"mzxid\":")
                    .append(Json.hex(actual.get(change.path()).stat().getMzxid()));
        }
        if (change.kind() == PlanStep.Kind.SET_ACL) {
            text.append(",\"afterAversion\":").append(apply.aclVersionAfter(change.path()));
        }
        text.append(",\"afterDigest\":\"").append(Digest.of(change.after().content()));
        text.append("\",\"afterAcl\":")
                .append(Json.string(AclText.text(change.after().acl())))
                .append('}');
    }
}
