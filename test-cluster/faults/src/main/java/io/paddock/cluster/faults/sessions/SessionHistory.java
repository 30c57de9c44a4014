package io.paddock.cluster.faults.sessions;

import io.paddock.cluster.faults.locks.Span;
import java.time.Duration;
import java.util.List;

/**
 * The observations of one scene.
 *
 * @param strain the kind of disturbance
 * @param lives the sessions
 * @param blackouts the times without service
 * @param hiccups each from the fault of one server until all serve again
 * @param elections for each new term, a time at which it had begun
 * @param backlog how much longer an expiry may take, because of a mass death or a longer tick
 */
record SessionHistory(
        SessionCase.Strain strain,
        List<Life> lives,
        List<Blackout> blackouts,
        List<Span> hiccups,
        List<Long> elections,
        Duration backlog) {}
