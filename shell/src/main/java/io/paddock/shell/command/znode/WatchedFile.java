package io.paddock.shell.command.znode;

import io.paddock.provision.Markers;
import io.paddock.provision.Permissions;
import io.paddock.provision.PlainFormat;
import io.paddock.provision.RuleProtection;
import io.paddock.provision.file.TargetFile;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * The file of {@code watch --file}. It always shows a state that the subtree has had. If it cannot show the present one,
 * it stays as it is and the command fails. Owned by the thread that runs commands.
 */
final class WatchedFile {
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> PUBLIC = PosixFilePermissions.fromString("rw-r--r--");

    private final Invocation call;
    private final String root;
    private final Path file;
    private final PlainFormat format;
    private final Optional<Set<PosixFilePermission>> mode;

    private byte[] bytes = new byte[0];
    private boolean isWritten;
    private boolean isChurnReported;
    private long checksToSkip;

    /** What an update has found. */
    enum Outcome {
        /** The text is new, or the first one of this command. */
        CHANGED,
        SAME,
        /** The subtree has changed while it was read, so the file is still to be updated. */
        UNSTEADY
    }

    /** Checks the options. */
    WatchedFile(Invocation call, String name) {
        if (name.isEmpty() || TargetFile.isStandardOutput(Path.of(name))) {
            throw call.usage("--file needs the name of a file");
        }
        this.call = call;
        this.root = call.path(0);
        this.file = Path.of(name);
        this.format = call.value("--format")
                .map(PlainFormat::named)
                .orElseGet(() -> PlainFormat.ofFile(name))
                .orElseThrow(() -> call.usage("Give --format json, yaml, properties or env for " + name));
        this.mode = call.value("--mode").map(this::permissionsOf);
    }

    private Set<PosixFilePermission> permissionsOf(String octal) {
        if (!octal.matches("0?[4-7][0-7][0-7]")) {
            throw call.usage(
                    "--mode needs three octal digits that let the owner read, such as 640, not '" + octal + "'");
        }
        int bits = Integer.parseInt(octal, 8);
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        int bit = 0400;
        for (PosixFilePermission permission : PosixFilePermission.values()) {
            if ((bits & bit) != 0) {
                permissions.add(permission);
            }
            bit >>= 1;
        }
        return permissions;
    }

    Path path() {
        return file.toAbsolutePath();
    }

    /** Returns the contents after the last update. */
    byte[] bytes() {
        return bytes.clone();
    }

    /** Returns whether a periodic check should update the file. Changes of ACLs, rules and the file have no events. */
    boolean isCheckDue() {
        return checksToSkip-- <= 0;
    }

    /** Reads the subtree, and replaces the file if it differs. */
    Outcome update(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        Optional<NavigableMap<String, FetchedZnode>> moment = read(zooKeeper);
        if (moment.isEmpty()) {
            if (!isChurnReported) {
                call.output().remark(root + " has changed while it was read; " + file + " waits for a steady state");
            }
            isChurnReported = true;
            return Outcome.UNSTEADY;
        }
        isChurnReported = false;
        Collection<FetchedZnode> znodes = moment.get().values();
        checksToSkip = WatchScan.checksBetweenScans(znodes.size(), znodes.size());
        byte[] text = format.text(root, znodes).getBytes(StandardCharsets.UTF_8);
        ClientTree tree = new ClientTree(zooKeeper);
        Markers markers = Markers.of(znodes).andAbove(tree, root);
        Set<PosixFilePermission> byData = isPublic(znodes, markers, RuleProtection.of(tree, root)) ? PUBLIC : PRIVATE;
        try {
            // Somebody else may have written the new text already, without running the program.
            boolean isChanged =
                    TargetFile.update(file, text, mode.orElse(byData)) || !isWritten || !Arrays.equals(text, bytes);
            bytes = text;
            isWritten = true;
            if (isChanged) {
                call.output().remark("Updated " + file);
            }
            return isChanged ? Outcome.CHANGED : Outcome.SAME;
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot write " + file + ": " + FileFailures.reason(e));
        }
    }

    /** Other servers than Paddock's show no single moment. If two reads agree in all stats, nothing changed between them. */
    private Optional<NavigableMap<String, FetchedZnode>> read(ZooKeeper zooKeeper)
            throws KeeperException, InterruptedException {
        boolean hasSystemZnodes = root.equals("/") && call.session().chroot().isEmpty();
        SubtreeReader reader = new SubtreeReader(
                zooKeeper, Detail.ALL, path -> !hasSystemZnodes || !ZnodePaths.isWithin("/zookeeper", path), _ -> {});
        Optional<NavigableMap<String, FetchedZnode>> moment = reader.readOneMoment(root);
        if (moment.isPresent()) {
            return moment;
        }
        NavigableMap<String, FetchedZnode> first = reader.read(root);
        return Optional.of(reader.read(root)).filter(first::equals);
    }

    /** Returns whether the machine's other users could ask the server for the data. It may require a login or certificate. */
    private boolean isPublic(Collection<FetchedZnode> znodes, Markers markers, RuleProtection rules) {
        return call.session().isAnonymous()
                && markers.unreadable().isEmpty()
                && znodes.stream()
                        .allMatch(znode -> Permissions.isReadableByEverybody(znode.acl())
                                && !rules.covers(znode.path())
                                && !markers.isSecret(znode.path()));
    }
}
