package io.paddock.machine;

import io.paddock.session.Session;
import java.util.List;

/**
 * The changes of a step.
 *
 * @param writes in the order in which to publish them
 * @param session the session that was created or changed, or {@link Session#ABSENT}
 * @param endedSession the session that ended, or 0
 * @param znodes the number of znodes after the step, unless nothing changes
 */
record StepEffects(List<Write> writes, Session session, long endedSession, long znodes) implements Decision.Effects {

    /** Nothing changes. */
    static final StepEffects NONE = new StepEffects(List.of(), Session.ABSENT, 0, 0);

    @Override
    public boolean isUnfinished() {
        return session.isEnding();
    }

    /** Returns whether nothing changes. */
    boolean isNone() {
        return writes.isEmpty() && !session.exists() && endedSession == 0;
    }
}
