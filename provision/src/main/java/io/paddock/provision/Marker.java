package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.List;
import java.util.Optional;

/**
 * The znode that records which source owns a subtree. It is a child of its root, unless the user names another path.
 *
 * @param source the name of the source
 * @param revision its revision
 * @param time when it was applied
 * @param by who applied it
 * @param secrets the znodes whose data must not be printed, by path below the root
 * @param root the root of the subtree; empty if that is the parent of the marker
 * @param ownership what the source may prune
 * @param at the root as the server names it, which shows that a marker is a copy; empty if that is unknown
 * @param origin the overlays of the source
 */
public record Marker(
        String source,
        String revision,
        String time,
        String by,
        List<String> secrets,
        String root,
        Ownership ownership,
        String at,
        Origin origin) {
    /** The name of the znode. */
    public static final String NAME = ".provisioned";

    private static final String BEGINNING = "{\"source\":";

    /** Copies the list. */
    public Marker {
        secrets = List.copyOf(secrets);
    }

    /** Creates a marker for the subtree of its parent. */
    public Marker(String source, String revision, String time, String by, List<String> secrets, Ownership ownership) {
        this(source, revision, time, by, secrets, "", ownership, "", Origin.UNKNOWN);
    }

    /** Returns the marker as it is written for a scope. */
    Marker placed(Scope scope) {
        return scope.hasMarkerOutside()
                ? new Marker(source, revision, time, by, secrets, scope.root(), ownership, "", scope.origin())
                : new Marker(source, revision, time, by, secrets, "", ownership, scope.serverRoot(), scope.origin());
    }

    /** Returns a marker with an ownership that holds wherever it is written. */
    Marker owning(Ownership other) {
        return new Marker(source, revision, time, by, secrets, root, other, "", origin);
    }

    /** Returns whether the source of a scope has written this marker. */
    public boolean isOf(Scope scope) {
        return source.equals(scope.source()) && !scope.origin().isAnonymous();
    }

    /** Returns the root of the subtree that this marker describes if it is at this path. */
    String rootAt(String path) {
        return root.isEmpty() ? ZnodePaths.parent(path) : root;
    }

    /** Returns whether a path is a marker or below one. */
    static boolean isWithinOne(String path) {
        return (path + "/").contains("/" + NAME + "/");
    }

    /** Returns the data of the znode. */
    Content content() {
        Json json = Json.object("source", Json.string(source))
                .and("revision", Json.string(revision))
                .and("time", Json.string(time))
                .and("by", Json.string(by));
        if (!root.isEmpty()) {
            json = json.and("root", Json.string(root));
        }
        if (!at.isEmpty()) {
            json = json.and("at", Json.string(at));
        }
        json = ownership.addedTo(origin.addedTo(json));
        return Content.of((secrets.isEmpty() ? json : json.and("secrets", Json.strings(secrets))).toString());
    }

    /** Parses the data of a znode with this name. Fails if it is not a marker. */
    static Marker read(String path, Content content) {
        try {
            SourceNode root = JsonSource.parse(path, content.text().orElse(""));
            SourceNode source = root.children().get("source");
            if (source != null) {
                SourceNode secrets = root.children().get("secrets");
                return new Marker(
                        source.text(),
                        root.textOf("revision"),
                        root.textOf("time"),
                        root.textOf("by"),
                        secrets == null
                                ? List.of()
                                : secrets.list().stream().map(SourceNode::text).toList(),
                        root.textOf("root"),
                        Ownership.read(root),
                        root.textOf("at"),
                        Origin.read(root));
            }
        } catch (ShellFailure notJson) {
            throw ShellFailure.refused("The znode " + path + " is not the marker of a source: " + notJson.getMessage());
        }
        throw ShellFailure.refused("The znode " + path + " is not the marker of a source: it names no source");
    }

    /** Recognizes a marker outside its subtree by its data, since it can have any name. */
    static Optional<Marker> outside(FetchedZnode znode) {
        if (!znode.content().startsWith(BEGINNING)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(znode.path(), znode.content()))
                    .filter(marker -> marker.root.startsWith("/") && !marker.time.isEmpty() && !marker.by.isEmpty());
        } catch (ShellFailure otherData) {
            return Optional.empty();
        }
    }
}
