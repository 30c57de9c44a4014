package io.paddock.provision;

import io.paddock.provision.tree.FetchedZnode;

/**
 * A step of a plan.
 *
 * @param kind the operation
 * @param path the znode
 * @param before its state when the plan was made
 * @param after its new state
 * @param isSecret whether its data must not be printed
 */
public record PlanStep(Kind kind, String path, State before, State after, boolean isSecret) {
    /** Returns the step that deletes a znode, unless its data changes first. */
    public static PlanStep deleting(FetchedZnode znode) {
        return new PlanStep(Kind.DELETE, znode.path(), State.of(znode), State.ABSENT, false);
    }

    static PlanStep creating(String path, State state) {
        return new PlanStep(Kind.CREATE, path, State.ABSENT, state, false);
    }

    /** The operations. */
    public enum Kind {
        /** Creates the znode. */
        CREATE,
        /** Sets the data. */
        SET,
        /** Sets the ACL. */
        SET_ACL,
        /** Raises the number of the next sequential child. */
        SET_SEQUENCE,
        /** Deletes the znode. */
        DELETE
    }
}
