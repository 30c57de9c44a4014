package io.paddock.server.request.state;

import io.paddock.machine.CoordinationMachine;
import io.paddock.path.ZnodePath;
import io.paddock.store.StateStore;

/**
 * Follows the stored access rules in the apply thread, before it takes the next entry. So no client reads data that is
 * newer than the rules which it meets.
 */
public interface RuleFollower {
    RuleFollower NONE = new RuleFollower() {};

    /** Notes that {@link ZnodePath#RULES} or one of its children has changed. Runs under the publish lock. */
    default void changed(String path) {}

    /** Puts the changes of the last entry into force. Runs without the lock, and may read the disk. */
    default void applied(StateStore store, CoordinationMachine machine) {}

    /** Puts the rules of another state into force, before that is published. */
    default void replacing(StateStore store, CoordinationMachine machine) {}
}
