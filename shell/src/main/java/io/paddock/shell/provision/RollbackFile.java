package io.paddock.shell.provision;

import io.paddock.shell.file.InputFiles;
import io.paddock.shell.file.OwnerOnlyFiles;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Json;
import io.paddock.shell.tree.AclText;
import io.paddock.shell.tree.Content;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.HiddenAcl;
import io.paddock.shell.tree.ZnodePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * The znodes that an apply replaces, in a file that only its owner can read, and the plan that restores it.
 *
 * <p>The file contains digests of what the apply wrote, so that a rollback can detect later changes.
 */
public final class RollbackFile {
    private RollbackFile() {}

    /** Writes the file, which must not exist, for a plan on these servers. */
    public static void write(Path file, String servers, Plan plan) {
        HiddenAcl.refuse(
                plan.changes().stream()
                        .filter(change -> change.kind() == PlanStep.Kind.DELETE)
                        .map(change -> plan.actual().get(change.path()))
                        .toList(),
                ", or keep no rollback file with --no-backup");
        List<Json> changes = plan.changes().stream().map(RollbackFile::json).toList();
        String text = Json.object("format", Json.number(1))
                + "\n"
                + Json.object("servers", Json.string(servers))
                        .and("root", Json.string(plan.root()))
                        .and("changes", Json.array(changes));
        try {
            OwnerOnlyFiles.createFolders(file.toAbsolutePath().getParent());
            // The first line contains only the format of the second one.
            OwnerOnlyFiles.create(file, (text + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (FileAlreadyExistsException e) {
            throw ShellFailure.usage("The rollback file " + file + " already exists");
        } catch (IOException e) {
            throw ShellFailure.usage(
                    "Cannot write the rollback file " + file + ": " + FileFailures.reason(e) + "; nothing was changed");
        }
    }

    /** Returns the connect string in a file. The first files did not contain it. */
    public static Optional<String> servers(Path file) {
        return Optional.ofNullable(read(file).children().get("servers")).map(SourceNode::text);
    }

    /** Returns the root of the subtree in a file. */
    public static String root(Path file) {
        return field(read(file), "root").text();
    }

    /**
     * Returns the plan that undoes an apply, even if that was interrupted. Fails if another client has changed a znode
     * since, unless forced.
     */
    public static Plan undo(Path file, NavigableMap<String, FetchedZnode> actual, boolean isForced) {
        SourceNode backup = read(file);
        List<PlanStep> writes = new ArrayList<>();
        List<PlanStep> removals = new ArrayList<>();
        List<SourceNode> entries = new ArrayList<>(field(backup, "changes").list());
        entries.sort((left, right) -> ZnodePaths.ORDER.compare(
                field(left, "path").text(), field(right, "path").text()));
        for (SourceNode entry : entries) {
            Undo undo = Undo.of(entry);
            boolean isRoot = undo.kind() == PlanStep.Kind.CREATE
                    && undo.path().equals(field(backup, "root").text());
            if (isRoot) {
                // The owner's marker shows that.
                continue;
            }
            undo.change(actual.get(undo.path()), isForced)
                    .ifPresent(change -> (change.kind() == PlanStep.Kind.DELETE ? removals : writes).add(change));
        }
        Collections.reverse(removals);
        writes.addAll(removals);
        String root = field(backup, "root").text();
        FetchedZnode marker = actual.get(ZnodePaths.child(root, Marker.NAME));
        List<String> secrets = marker == null
                ? List.of()
                : Marker.read(marker.path(), marker.content()).secrets();
        return new Plan(root, writes, List.of(), actual, secrets, false);
    }

    static SourceNode field(SourceNode node, String name) {
        SourceNode field = node.children().get(name);
        if (field == null) {
            throw SourceNode.failure(node.where(), "not a rollback file: the field " + name + " is missing");
        }
        return field;
    }

    static State state(SourceNode node) {
        SourceNode data = field(node, "base64");
        Content content = data.kind() == SourceNode.Kind.NOTHING
                ? Content.NULL
                : Content.ofNullable(Base64.getDecoder().decode(data.text()));
        return State.wanted(content, AclText.parse(field(node, "acl").text()));
    }

    private static SourceNode read(Path file) {
        if (file.toString().toLowerCase(Locale.ROOT).endsWith(".snapshot")) {
            throw ShellFailure.usage(file + " is a backup of the whole tree: restore it with 'snapshot restore'");
        }
        String[] lines = InputFiles.read(file).split("\\R", 2);
        SourceNode header = JsonSource.parse(file.toString(), lines[0]);
        boolean isKnown = header.children().containsKey("format")
                && field(header, "format").text().equals("1");
        if (!isKnown || lines.length < 2) {
            throw SourceNode.failure(file.toString(), "not a rollback file of format 1");
        }
        return JsonSource.parse(file.toString(), lines[1]);
    }

    private static Json json(PlanStep change) {
        Json json = Json.object("change", Json.string(change.kind().name()))
                .and("path", Json.string(change.path()))
                .and("secret", Json.bool(change.isSecret()));
        if (change.kind() != PlanStep.Kind.CREATE) {
            Content content = change.before().content();
            Json before = Json.object("base64", content.isNull() ? Json.NULL : Json.string(content.base64()))
                    .and("acl", Json.string(AclText.text(change.before().acl())));
            json = json.and("before", before);
        }
        return json.and("afterDigest", Json.string(Digest.of(change.after().content())))
                .and("afterAcl", Json.string(AclText.text(change.after().acl())));
    }
}
