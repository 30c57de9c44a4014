package io.paddock.store;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.function.Supplier;

/**
 * The znodes as of one moment, which can be read while the state changes. Keeps replaced records on disk until it is closed. Closing the
 * store closes it too.
 *
 * <p>Thread-safe.
 */
public interface FrozenTree extends AutoCloseable {

    /** Receives znodes. */
    @FunctionalInterface
    interface Taker {
        /** Takes a znode, and returns whether to continue with the next one. */
        boolean take(String path, Znode znode, Bytes data);
    }

    /** Receives the ACLs of znodes. */
    @FunctionalInterface
    interface AclTaker {
        /** Takes an ACL, and returns whether to continue with the next one. */
        boolean take(String path, Acl acl);
    }

    /** Receives the znodes of a subtree. */
    @FunctionalInterface
    interface Visitor {
        /** Takes a znode. {@code data} reads its data from the disk, during this call only. */
        Step visit(String path, Znode znode, Supplier<Bytes> data);
    }

    /** How a walk continues after a znode. */
    sealed interface Step {
        Step NEXT = new Next();
        Step STOP = new Stop();

        /** Continues with the next znode. */
        record Next() implements Step {}

        /** Ends the walk. */
        record Stop() implements Step {}

        /** Permits the walk to leave out descendants of an ancestor of the znode. The visitor may still get some of them. */
        record SkipBelow(String ancestor) implements Step {}
    }

    /** Returns the position of the state at that moment. */
    Position position();

    /**
     * Passes znodes to {@code taker}, parents before their children.
     *
     * @param after the path of the last znode that was taken, or empty to begin
     * @throws StoreException if the disk fails, or this tree is closed
     */
    void read(String after, Taker taker);

    /**
     * Like {@link #read}, for a znode and its descendants. The children of one znode follow each other, and those of the
     * root come before all deeper descendants.
     *
     * @param after the root or a path below it, which need not exist; or empty to begin with the root
     */
    default void walk(String root, String after, Visitor visitor) {
        read(
                after,
                (path, znode, data) -> !ZnodePath.isWithin(path, root)
                        || !(visitor.visit(path, znode, () -> data) instanceof Step.Stop));
    }

    /** Returns a znode, or {@link Znode#ABSENT}. A visitor may call this. */
    default Znode znode(String path) {
        Znode[] found = {Znode.ABSENT};
        walk(path, "", (_, znode, _) -> {
            found[0] = znode;
            return Step.STOP;
        });
        return found[0];
    }

    /** Like {@link #read}, but need not read long data from the disk. */
    default void readAcls(String after, AclTaker taker) {
        read(after, (path, znode, data) -> taker.take(path, znode.acl()));
    }

    /**
     * Lets {@link StateStore#rewrite} take precedence over this tree.
     *
     * @param closing runs before a rewrite, and closes this tree
     */
    default void yieldToRewrites(Runnable closing) {}

    /** Releases the records. A second call has no effect. */
    @Override
    void close();
}
