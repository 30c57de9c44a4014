package io.paddock.server.request.subtree;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.store.FrozenTree;
import io.paddock.store.FrozenTree.Step;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the znodes that a client could find by listing children, and decides what it sees of each.
 *
 * <p>The store returns all children of one parent together, and not directly after that parent. A set of the listable
 * parents would grow with the subtree. So the walk remembers one listable parent, and checks only those ancestors of the
 * next parent that the two do not share.
 *
 * <p>Not thread-safe.
 */
final class Walk {

    /** Ends a page even if the client sees none of the znodes, so that each page takes a short time. */
    private static final int VISITS_MAX = 5_000;

    private final FrozenTree tree;
    private final Selection selection;
    private final List<Identity> identities;
    private final ClientAccess access;
    private final boolean wantsData;
    private final boolean wantsAcls;

    /** The last znode that was visited, or empty. The client may not be allowed to know it. */
    private String after = "";

    /** The client may list this znode and its ancestors in the subtree. */
    private String listable;

    private int listableDepth;

    /** Until the ACL of a parent has denied the client, no ancestor needs to be looked up. */
    private boolean hasDeniedParent;

    private String unwanted = "";
    private boolean isDone;

    Walk(FrozenTree tree, Selection selection, List<Identity> identities, ClientAccess access) {
        this.tree = tree;
        this.selection = selection;
        this.identities = identities;
        this.access = access;
        this.wantsData = selection.details().contains(Selection.Detail.DATA);
        this.wantsAcls = selection.details().contains(Selection.Detail.ACL);
        this.listable = selection.root();
    }

    boolean isDone() {
        return isDone;
    }

    /** Returns the place of the walk, for {@link #returnTo}. */
    String place() {
        return after;
    }

    /** Continues at an earlier place. */
    void returnTo(String place) {
        after = place;
        isDone = false;
    }

    /** Leaves out the descendants of a znode until the next call, or of none for an empty path. */
    void leaveOut(String path) {
        unwanted = path;
        // The walk will not see the ACLs of these znodes, and the client may want their children after all.
        hasDeniedParent |= !path.isEmpty();
    }

    /** Returns the length of the paths that the walk holds. */
    long heldChars() {
        return (long) selection.root().length()
                + selection.afterName().length()
                + after.length()
                + listable.length()
                + unwanted.length();
    }

    /** Returns the next znodes. Only a page with a single znode exceeds the limit. */
    List<Member> next(int bytesMax) {
        Page page = new Page(bytesMax);
        if (after.isEmpty()) {
            tree.walk(selection.root(), "", page::takeRoot);
        }
        if (!isDone) {
            tree.walk(selection.root(), after, page);
            isDone = !page.isFull;
        }
        return page.members;
    }

    private final class Page implements FrozenTree.Visitor {
        private final List<Member> members = new ArrayList<>();
        private long roomBytes;
        private int visits;
        private boolean isFull;

        Page(int bytesMax) {
            roomBytes = bytesMax;
        }

        Step takeRoot(String path, Znode znode, Supplier<Bytes> data) {
            Member root = member(path, znode, data);
            members.add(root);
            roomBytes -= root.bytes();
            after = selection.afterName().isEmpty() ? path : ZnodePath.child(path, selection.afterName());
            isDone = !root.isReadable()
                    || selection.depthMax() == 0
                    || znode.stat().numChildren() == 0;
            return Step.STOP;
        }

        @Override
        public Step visit(String path, Znode znode, Supplier<Bytes> data) {
            if (selection.depthMax() == 1 && !ZnodePath.isChild(path, selection.root())) {
                return Step.STOP;
            }
            if (++visits > VISITS_MAX) {
                isFull = true;
                return Step.STOP;
            }
            Optional<String> closed = closedAncestorOf(path);
            if (closed.isEmpty() && isListed(path) && !add(member(path, znode, data))) {
                isFull = true;
                return Step.STOP;
            }
            after = path;
            return closed.isEmpty() ? Step.NEXT : new Step.SkipBelow(closed.get());
        }

        private boolean add(Member member) {
            roomBytes -= member.bytes();
            return (roomBytes >= 0 || members.isEmpty()) && members.add(member);
        }
    }

    /** Returns the highest ancestor whose children the walk leaves out. */
    private Optional<String> closedAncestorOf(String path) {
        if (!unwanted.isEmpty() && path.length() > unwanted.length() && ZnodePath.isWithin(path, unwanted)) {
            return Optional.of(unwanted);
        }
        if (ZnodePath.isChild(path, listable)) {
            return Optional.empty();
        }
        String parent = ZnodePath.parentOf(path);
        while (!ZnodePath.isWithin(parent, listable)) {
            listable = ZnodePath.parentOf(listable);
            listableDepth--;
        }
        while (listable.length() < parent.length()) {
            String next = path.substring(0, path.indexOf('/', listable.length() + 1));
            if (listableDepth + 1 >= selection.depthMax()
                    || !isListed(next)
                    || (hasDeniedParent && !mayRead(tree.znode(next)))) {
                return Optional.of(next);
            }
            listable = next;
            listableDepth++;
        }
        return Optional.empty();
    }

    /** Returns whether the listing of its parent shows a znode. The access rules let a client list what they show. */
    private boolean isListed(String path) {
        return !path.equals(ZnodePath.RULES) && (!access.isEnforced() || access.finds(path));
    }

    private boolean mayRead(Znode znode) {
        return AccessCheck.allows(znode.acl(), Permission.READ, identities);
    }

    private Member member(String path, Znode znode, Supplier<Bytes> data) {
        boolean mayRead = mayRead(znode);
        hasDeniedParent |= !mayRead && znode.stat().numChildren() > 0;
        if (!mayRead) {
            access.deniedByAcl(Permission.READ, path);
        }
        boolean isReadable = (access.isUnrestricted() || access.permitsChildrenOf(path)) && mayRead;
        Optional<List<AclEntry>> acl = wantsAcls ? aclOf(path, znode) : Optional.empty();
        return new Member(
                path,
                isReadable,
                mayRead ? Optional.of(znode.stat()) : acl.map(_ -> withoutKind(znode.stat())),
                wantsData && mayRead && grantsDataOf(path, znode) ? Optional.of(data.get()) : Optional.empty(),
                acl);
    }

    private boolean grantsDataOf(String path, Znode znode) {
        return access.isUnrestricted()
                || access.reads(path)
                || (access.permitsDataAbove(path)
                        && (!access.isEnforced() || znode.stat().dataLength() == 0));
    }

    private Optional<List<AclEntry>> aclOf(String path, Znode znode) {
        if (!AccessCheck.allows(znode.acl(), Permission.READ | Permission.ADMIN, identities)) {
            return Optional.empty();
        }
        boolean hidesHashes = access.isEnforced() && access.seesAclOnlyAsAncestor(path);
        boolean seesHashes = !hidesHashes && AccessCheck.allows(znode.acl(), Permission.ADMIN, identities);
        return Optional.of(seesHashes ? znode.acl().entries() : znode.acl().maskedEntries());
    }

    private static ZnodeStat withoutKind(ZnodeStat stat) {
        return new ZnodeStat(
                stat.czxid(),
                stat.mzxid(),
                stat.pzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                stat.version(),
                stat.childCreates(),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren());
    }
}
