package io.paddock.shell.command.provision;

import io.paddock.past.Moment;
import io.paddock.provision.Declaration;
import io.paddock.provision.DirectoryExport;
import io.paddock.provision.Export;
import io.paddock.provision.ExportTarget;
import io.paddock.provision.Marker;
import io.paddock.provision.Markers;
import io.paddock.provision.file.TargetFile;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.PastSubtree;
import io.paddock.shell.command.Place;
import io.paddock.shell.command.SavedSubtree;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;

/** Exports a subtree to a source. */
public final class ExportCommand implements ShellCommand {
    private static final int READS_MAX = 5;

    @Override
    public Syntax syntax() {
        return PastRequest.options(Syntax.named(
                        "export", "Exports a subtree to a source, from which 'apply' recreates it exactly."))
                .value("format", "yaml, json, properties or directory (default: by the target's name)", "--format")
                .choices("format", List.of("yaml", "json", "properties", "directory"))
                .value("file", "read this backup file instead of a server; the path ignores any chroot", "--from")
                .flag("declare the source's name, its root and the current profile", "--declare")
                .flag("omit the ACLs, so that everybody has access", "--open")
                .flag("allow --open or standard output although the subtree has secrets", "--with-secrets")
                .flag("accept a mixture of old and new data from a subtree that keeps changing", "--allow-inconsistent")
                .value("path", "the record that lists the secrets, if it is outside the subtree", "--record")
                .flag("also replace a file that is a source, a saved plan or a rollback file", "--force")
                .argument(Syntax.PATH, "the root of the subtree: a path, or HOST:PORT/path")
                .optional("target", "a file or a directory (default: standard output)")
                .example("export /app", "YAML on standard output")
                .example("export /app app.json", "JSON in a file")
                .example("export /app app/ --format directory", "a file for each znode")
                .example("export --from a.snapshot /app", "a consistent export from a backup");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (call.argumentsFrom(0).contains("")) {
            throw call.usage("An argument is empty; write / for the whole tree, and - for standard output");
        }
        Optional<Moment> at = PastRequest.at(call);
        Optional<String> snapshot = call.value("--from");
        Optional<String> record = call.value("--record").map(call::absolute);
        if (snapshot.isPresent()) {
            String root = call.absolute(call.argument(0));
            Markers markers = Markers.of(List.of());
            Predicate<String> isMarker =
                    path -> ZnodePaths.name(path).equals(Marker.NAME) || record.equals(Optional.of(path));
            Collection<FetchedZnode> saved = SavedSubtree.read(Path.of(snapshot.get()), root, isMarker, markers)
                    .znodes();
            export(call, root, saved, markers.andAmong(saved));
            return;
        }
        try (Place place = Place.of(call, call.argument(0))) {
            Collection<FetchedZnode> read;
            Markers markers;
            if (at.isPresent()) {
                PastSubtree past = PastSubtree.of(call, place, at.get());
                read = past.znodes().values();
                markers = past.markers();
            } else {
                read = read(call, place);
                markers = Markers.of(read).andAbove(new ClientTree(place.zooKeeper()), place.path());
            }
            if (record.isPresent()) {
                markers.and(Subtree.read(
                                call,
                                Subtree.reader(call, place.zooKeeper(), Detail.DATA, any -> true)
                                        .toDepth(0),
                                record.get())
                        .get(record.get()));
            }
            export(call, place.path(), read, markers);
        }
    }

    private static void export(Invocation call, String root, Collection<FetchedZnode> read, Markers markers)
            throws InterruptedException {
        Collection<FetchedZnode> znodes = Subtree.original(call, read, ", or omit the ACLs with --open");
        String target = call.count() > 1 ? call.argument(1) : "";
        for (FetchedZnode znode : znodes) {
            if (markers.isSecret(znode.path())) {
                admitSecret(call, znode.path(), target);
            }
        }
        for (String marker : markers.unreadable()) {
            if (call.has("--open") && !call.has("--with-secrets")) {
                throw ShellFailure.refused("You may not read " + marker + ", so --open could export secrets without"
                        + " an ACL; add --with-secrets to allow that");
            }
            call.output()
                    .remark("Warning: the export does not mark the secrets in " + marker + ", which you may not read");
        }
        String name = call.value("--format").orElseGet(() -> formatOf(target));
        Declaration declaration = declaration(call, root, markers);
        boolean isGuarded = !call.has("--force") && !target.isEmpty() && !TargetFile.isStandardOutput(Path.of(target));
        if (isGuarded) {
            ExportTarget.check(Path.of(target), markers);
        }
        if (isGuarded && !declaration.isPresent()) {
            ExportTarget.requireUndeclared(Path.of(target));
        }
        if (name.equals("directory")) {
            if (target.isEmpty()) {
                throw call.usage("The format directory needs a target directory");
            }
            DirectoryExport.write(Path.of(target), root, znodes, markers, declaration);
            return;
        }
        Export.Format format = Export.Format.named(name)
                .orElseThrow(() ->
                        call.usage("Expected the format yaml, json, properties or directory, not '" + name + "'"));
        write(call, target, Export.text(format, root, znodes, markers, declaration));
    }

    /** The name is that of the present owner, so that the export can be applied without another step. */
    private static Declaration declaration(Invocation call, String root, Markers markers) {
        if (!call.has("--declare")) {
            return Declaration.NONE;
        }
        boolean isOfSession = !call.has("--from") && !Place.isRemote(call.argument(0));
        return new Declaration(
                markers.ownerOf(root).orElse(root.equals("/") ? "root" : root.substring(1)),
                root,
                isOfSession ? call.session().profileName() : "",
                call.value("--record").map(call::absolute).orElse(""));
    }

    private static Collection<FetchedZnode> read(Invocation call, Place place)
            throws KeeperException, InterruptedException {
        Optional<NavigableMap<String, FetchedZnode>> moment;
        try {
            moment = reader(call, place).readOneMoment(place.path());
        } finally {
            call.output().endProgress();
        }
        return moment.isPresent() ? moment.get().values() : readUntilSettled(call, place);
    }

    private static SubtreeReader reader(Invocation call, Place place) throws InterruptedException {
        return Subtree.reader(call, place.zooKeeper(), Detail.ALL, path -> !ZnodePaths.isWithin("/zookeeper", path));
    }

    /** Returns a state that the subtree has had: one without events during its read, or one that two reads agree on. */
    private static Collection<FetchedZnode> readUntilSettled(Invocation call, Place place)
            throws KeeperException, InterruptedException {
        Collection<FetchedZnode> read;
        try (ChangeWatch watch = ChangeWatch.on(place.zooKeeper(), place.path())) {
            read = readOnce(call, place);
            if (!watch.hasChanged()) {
                return read;
            }
        }
        for (int reads = 1; reads < READS_MAX; reads++) {
            Map<String, List<Long>> earlier = versions(read);
            read = readOnce(call, place);
            if (versions(read).equals(earlier)) {
                return read;
            }
        }
        String mixture = place.path() + " kept changing during " + READS_MAX + " reads, so the export ";
        if (!call.has("--allow-inconsistent")) {
            throw ShellFailure.refused(mixture + "would be a mixture of old and new data; nothing was written. Stop the"
                    + " writers, export one moment with --at or --from, or add --allow-inconsistent");
        }
        call.output().remark("Warning: " + mixture + "is a mixture of old and new data");
        return read;
    }

    private static Collection<FetchedZnode> readOnce(Invocation call, Place place)
            throws KeeperException, InterruptedException {
        return Subtree.read(call, reader(call, place), place.path()).values();
    }

    /** Ephemerals come and go in a subtree that is in use, and are no part of an export. */
    private static Map<String, List<Long>> versions(Collection<FetchedZnode> read) {
        return read.stream()
                .filter(znode -> !znode.isEphemeral())
                .collect(Collectors.toMap(
                        FetchedZnode::path,
                        znode -> List.of(
                                znode.stat().getMzxid(), (long) znode.stat().getAversion())));
    }

    private static void admitSecret(Invocation call, String path, String target) {
        if (call.has("--open") && !call.has("--with-secrets")) {
            throw ShellFailure.refused(
                    path + " is a secret, which --open would export without an ACL; add --with-secrets to allow that");
        }
        if ((target.isEmpty() || TargetFile.isStandardOutput(Path.of(target))) && !call.has("--with-secrets")) {
            throw ShellFailure.refused(
                    path + " is a secret, which the export would print; name a file, or add --with-secrets");
        }
        call.output().remark("Warning: the export contains the secret " + path);
    }

    private static String formatOf(String target) {
        String name = target.substring(target.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        Optional<Export.Format> format = Export.Format.named(name);
        boolean isDirectory = target.endsWith("/") || (!target.isEmpty() && Files.isDirectory(Path.of(target)));
        if (isDirectory) {
            return "directory";
        }
        boolean isStream =
                target.isEmpty() || target.equals("-") || target.matches("/dev/(?:stdout|fd/\\d+)|/proc/[^/]+/fd/\\d+");
        return isStream || format.isPresent() ? format.map(it -> name).orElse("yaml") : "of " + target;
    }

    private static void write(Invocation call, String target, String text) throws InterruptedException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (target.isEmpty() || TargetFile.isStandardOutput(Path.of(target))) {
            call.output().bytes(bytes);
            return;
        }
        try {
            TargetFile.write(Path.of(target), out -> out.write(bytes));
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot write " + target + ": " + FileFailures.reason(e));
        }
    }
}
