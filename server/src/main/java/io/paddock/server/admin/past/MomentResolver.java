package io.paddock.server.admin.past;

import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastStatus;

/** Replaces the times in a query by zxids, for a log that a wrong clock has written to. Owned by one thread. */
final class MomentResolver {
    private final PastQuery query;
    private final long baseZxid;
    private final Candidates at;
    private final Candidates until;

    /**
     * A query that needs no {@link Timeline}.
     *
     * @param isWidened whether it lists changes that may lie outside the period that the user has asked for
     */
    record Resolved(PastQuery query, boolean isWidened) {}

    /** The first and the last transaction that can have been the latest one at a moment. */
    private static final class Candidates {
        private final Moment wanted;
        private long firstZxid;
        private long lastZxid;
        private boolean isComplete;

        Candidates(Moment wanted) {
            this.wanted = wanted;
            isComplete = wanted.kind() != Moment.Kind.TIME;
        }

        void add(long zxid, Timeline.Range moments) {
            isComplete |= moments.low() > wanted.value();
            if (!isComplete) {
                firstZxid = moments.high() <= wanted.value() ? zxid : firstZxid;
                lastZxid = zxid;
            }
        }

        Moment momentOf(long zxid) {
            return wanted.kind() == Moment.Kind.TIME ? Moment.ofZxid(zxid) : wanted;
        }

        boolean areSeveral() {
            return firstZxid != lastZxid;
        }
    }

    /** @param baseZxid where the replay begins */
    MomentResolver(PastQuery query, long baseZxid) {
        this.query = query;
        this.baseZxid = baseZxid;
        at = new Candidates(query.at());
        until = new Candidates(query.until());
    }

    /** Returns whether a query depends on the times in the log. */
    static boolean hasTime(PastQuery query) {
        return query.at().kind() == Moment.Kind.TIME || query.until().kind() == Moment.Kind.TIME;
    }

    /** Takes the next entry, with the last zxid after it and the moments at which it can have been written. */
    void add(long zxid, Timeline.Range moments) {
        at.add(zxid, moments);
        until.add(zxid, moments);
    }

    /** Returns whether further entries would change nothing. */
    boolean isComplete() {
        return at.isComplete && until.isComplete;
    }

    /**
     * Returns the query after the replay. A list of changes gets all that can belong to its period.
     *
     * @throws QueryRejectedException if it asks for znodes, and several states can be meant
     */
    Resolved finish() {
        if (query.kind().hasZnodes() && at.areSeveral()) {
            throw new QueryRejectedException(
                    PastStatus.State.OUT_OF_REACH,
                    "the log cannot resolve the moment " + query.at()
                            + ", because a server's clock was wrong; choose a zxid from "
                            + Moment.ofZxid(Math.max(baseZxid, at.firstZxid)) + " to " + Moment.ofZxid(at.lastZxid)
                            + ", whose changes 'log' lists");
        }
        return new Resolved(
                new PastQuery(
                        query.kind(),
                        query.path(),
                        at.momentOf(at.firstZxid),
                        until.momentOf(until.lastZxid),
                        query.last(),
                        query.filter()),
                query.kind() == PastQuery.Kind.LOG && (at.areSeveral() || until.areSeveral()));
    }
}
