package io.paddock.server.ensemble.protocol;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A report of sessions for which the leader grants a lease.
 *
 * @param report has the sender's term at {@code sentMs} or later, and all sessions that this leader has not acknowledged
 * @param firstConnection the lowest number of a connection of the sender's start
 * @param sentMs by the sender's monotonic clock
 * @param coveredMs a time of the leader's clock before which the sender has heard from no other session. Empty before its
 *     first grant in the term
 * @param silences those of clients only after that grant
 */
public record LeaseRequest(
        SessionReport report, long firstConnection, long sentMs, OptionalLong coveredMs, List<Silence> silences) {

    public LeaseRequest {
        silences = List.copyOf(silences);
    }

    /** Creates a request without silences. */
    public LeaseRequest(SessionReport report, long firstConnection, long sentMs, OptionalLong coveredMs) {
        this(report, firstConnection, sentMs, coveredMs, List.of());
    }

    /**
     * For how long a client has been silent, or a former leader.
     *
     * @param owner the number of its connection
     * @param ageMs without the time in which the sender could not have heard it. Negative while its clock has not started
     */
    public record Silence(long sessionId, long owner, long ageMs) {
        /** No session has this id, so a leader of 0.7.0 skips such a silence. */
        private static final long NO_SESSION = 0;

        /** Is added to the id of a leader that the sender has only followed. */
        private static final long FOLLOWED = 1L << 48;

        /** Returns the silence of a server, whose id is the owner. A server names itself if its process is new or ends. */
        public static Silence ofServer(int server, long ageMs) {
            return new Silence(NO_SESSION, server, ageMs);
        }

        /** Returns how long ago the sender has lost a leader that it followed. That server may have been heard since. */
        public static Silence ofFollowed(int leader, long ageMs) {
            return new Silence(NO_SESSION, FOLLOWED + leader, ageMs);
        }

        /** Returns the leader if this comes from {@link #ofFollowed}. */
        public OptionalInt followed() {
            return isOfServer() && owner > Integer.MAX_VALUE
                    ? OptionalInt.of((int) (owner - FOLLOWED))
                    : OptionalInt.empty();
        }

        /** Returns whether it is that of a server. */
        public boolean isOfServer() {
            return sessionId == NO_SESSION;
        }
    }
}
