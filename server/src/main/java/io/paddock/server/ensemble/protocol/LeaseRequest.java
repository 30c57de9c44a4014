package io.paddock.server.ensemble.protocol;

import java.util.OptionalLong;

/**
 * A report of sessions for which the leader grants a lease. Since format 7.
 *
 * @param report has the sender's term at {@code sentMs} or later, and all sessions that this leader has not acknowledged
 * @param firstConnection the lowest number of a connection of the sender's start
 * @param sentMs by the sender's monotonic clock
 * @param coveredMs a time of the leader's clock before which the sender has heard from no other session. Empty before its
 *     first grant in the term
 */
public record LeaseRequest(SessionReport report, long firstConnection, long sentMs, OptionalLong coveredMs) {}
