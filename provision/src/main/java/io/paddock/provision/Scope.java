package io.paddock.provision;

import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.data.Id;

/**
 * Where and how a source is applied.
 *
 * @param root the znode at which it is applied
 * @param source its name, which the subtree records as its owner
 * @param isPruning whether to delete znodes that are not in the source
 * @param isAdopting whether to take over a subtree with another owner or none
 * @param protectedPaths subtrees that are never changed, in addition to {@code /zookeeper}
 * @param dataBytesMax the longest allowed data
 * @param identities the identities that {@code auth} in an ACL stands for
 * @param marker the path of the znode that records the owner
 * @param rootChoice how the user chose the root
 * @param chroot the chroot of the session, or an empty string
 * @param origin how the source is put together
 */
public record Scope(
        String root,
        String source,
        boolean isPruning,
        boolean isAdopting,
        List<String> protectedPaths,
        int dataBytesMax,
        List<Id> identities,
        String marker,
        RootChoice rootChoice,
        String chroot,
        Origin origin) {
    /** The source of a plan that takes no ownership. No file has this name. */
    public static final String NO_OWNER = "/";

    /** How the user chose the root. Only a source with a named root can own all of it. */
    public enum RootChoice {
        /** The command names it. */
        NAMED,
        /** The command names none, so it is the top of the tree that the session sees. */
        DEFAULT
    }

    /** Copies the lists. */
    public Scope {
        protectedPaths = List.copyOf(protectedPaths);
        identities = List.copyOf(identities);
    }

    /** Creates a scope whose marker is a child of the root. */
    public Scope(
            String root,
            String source,
            boolean isPruning,
            boolean isAdopting,
            List<String> protectedPaths,
            int dataBytesMax,
            List<Id> identities) {
        this(
                root,
                source,
                isPruning,
                isAdopting,
                protectedPaths,
                dataBytesMax,
                identities,
                ZnodePaths.child(root, Marker.NAME),
                RootChoice.NAMED,
                "",
                Origin.UNKNOWN);
    }

    /** Returns a copy whose marker is at this path. Fails unless that is outside the subtree. */
    public Scope withMarker(String path) {
        boolean isOverlapping = ZnodePaths.isWithin(root, path) || ZnodePaths.isWithin(path, root);
        if (isOverlapping || isProtected(path)) {
            throw ShellFailure.usage("Cannot keep the record at " + path
                    + ": choose an unprotected path that is neither in nor above " + root);
        }
        return new Scope(
                root,
                source,
                isPruning,
                isAdopting,
                protectedPaths,
                dataBytesMax,
                identities,
                path,
                rootChoice,
                chroot,
                origin);
    }

    /** Returns a copy with other protected subtrees. */
    public Scope withProtected(List<String> other) {
        return new Scope(
                root,
                source,
                isPruning,
                isAdopting,
                other,
                dataBytesMax,
                identities,
                marker,
                rootChoice,
                chroot,
                origin);
    }

    /** Returns a copy with another limit for data. */
    public Scope withDataBytesMax(int other) {
        return new Scope(
                root,
                source,
                isPruning,
                isAdopting,
                protectedPaths,
                other,
                identities,
                marker,
                rootChoice,
                chroot,
                origin);
    }

    /** Returns a copy whose root was chosen in this way. */
    public Scope withRootChoice(RootChoice other) {
        return new Scope(
                root,
                source,
                isPruning,
                isAdopting,
                protectedPaths,
                dataBytesMax,
                identities,
                marker,
                other,
                chroot,
                origin);
    }

    /** Returns a copy for a session with this connect string. */
    public Scope on(String servers) {
        String other = Objects.requireNonNullElse(new ConnectStringParser(servers).getChrootPath(), "");
        return new Scope(
                root,
                source,
                isPruning,
                isAdopting,
                protectedPaths,
                dataBytesMax,
                identities,
                marker,
                rootChoice,
                other,
                origin);
    }

    /** Returns a copy for a source with this name and origin. */
    public Scope withSource(String name, Origin other) {
        return new Scope(
                root,
                name,
                isPruning,
                isAdopting,
                protectedPaths,
                dataBytesMax,
                identities,
                marker,
                rootChoice,
                chroot,
                other);
    }

    /** Returns what the source declares. */
    public Declaration declaration() {
        return origin.declaration();
    }

    /** Returns whether the source has a declaration, and so owns its whole root. */
    public boolean isDeclared() {
        return declaration().isPresent();
    }

    /** Returns the format of plans and rollback files. Earlier shells reject 2, because they would ignore its binding. */
    int fileFormat() {
        return isDeclared() ? 2 : 1;
    }

    /** Returns the root as the server names it, which is the same through every chroot. */
    String serverRoot() {
        return chroot.isEmpty() ? root : ZnodePaths.under(chroot, ZnodePaths.relative("/", root));
    }

    /** Returns whether a path is in a protected subtree. */
    boolean isProtected(String path) {
        return ZnodePaths.isWithin("/zookeeper", path)
                || (!protectedPaths.isEmpty()
                        && protectedPaths.stream().anyMatch(guarded -> ZnodePaths.isWithin(guarded, path)));
    }

    boolean hasMarkerOutside() {
        return !marker.equals(usualMarker());
    }

    String usualMarker() {
        return ZnodePaths.child(root, Marker.NAME);
    }
}
