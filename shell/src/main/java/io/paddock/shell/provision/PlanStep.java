package io.paddock.shell.provision;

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
    /** The operations. */
    public enum Kind {
        /** Creates the znode. */
        CREATE,
        /** Sets the data. */
        SET,
        /** Sets the ACL. */
        SET_ACL,
        /** Deletes the znode. */
        DELETE
    }
}
