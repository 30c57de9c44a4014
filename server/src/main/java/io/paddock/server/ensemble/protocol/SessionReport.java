package io.paddock.server.ensemble.protocol;

import java.util.List;

/**
 * The sessions that a server has heard from since its last report.
 *
 * @param term the term of the leader for which it is
 * @param sessions the sessions
 */
public record SessionReport(long term, List<Heard> sessions) {

    public SessionReport {
        sessions = List.copyOf(sessions);
    }

    /**
     * A session that was heard from.
     *
     * @param owner the number of its connection
     */
    public record Heard(long sessionId, long owner) {}
}
