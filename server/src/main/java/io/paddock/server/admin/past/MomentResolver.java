package io.paddock.server.admin.past;

import io.paddock.machine.Decision;
import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastStatus;
import io.paddock.server.admin.past.Timeline.Candidates;
import io.paddock.server.ensemble.replica.LogReplayer;
import io.paddock.server.storage.past.Base;
import java.util.Optional;

/** Replaces the times in a query by zxids, from a replay of a log that a wrong clock has written to. Owned by one thread. */
final class MomentResolver implements LogReplayer.Observer {
    private final PastQuery query;
    private final Base base;
    private final Timeline at;
    private final Timeline until;

    /** @param base where the replay begins */
    MomentResolver(PastQuery query, Base base) {
        this.query = query;
        this.base = base;
        at = new Timeline(query.at().value());
        until = new Timeline(query.until().value());
        if (!base.isEmpty()) {
            add(base.zxid(), base.timeMs());
        }
    }

    /** Returns whether a query depends on the times in the log. */
    static boolean hasTime(PastQuery query) {
        return query.at().kind() == Moment.Kind.TIME || query.until().kind() == Moment.Kind.TIME;
    }

    @Override
    public void beforeStep(Decision.Step step, long timeMs) {
        add(step.outcome().zxid(), timeMs);
    }

    @Override
    public void beforeRestore(long zxid, long timeMs) {
        add(zxid, timeMs);
    }

    private void add(long zxid, long timeMs) {
        at.add(zxid, timeMs);
        until.add(zxid, timeMs);
    }

    /**
     * Returns the query after the replay. A list of changes gets all that can belong to its period.
     *
     * @throws QueryRejectedException if it asks for znodes, and several states can be meant
     */
    PastQuery finish(long nowMs) {
        Optional<Candidates> begin = candidates(query.at(), at, nowMs);
        if (query.kind().hasZnodes()) {
            begin.filter(found -> found.firstZxid() != found.lastZxid()).ifPresent(this::reject);
        }
        return new PastQuery(
                query.kind(),
                query.path(),
                begin.map(found -> Moment.ofZxid(found.firstZxid())).orElse(query.at()),
                candidates(query.until(), until, nowMs)
                        .map(found -> Moment.ofZxid(found.lastZxid()))
                        .orElse(query.until()),
                query.last(),
                query.filter());
    }

    private static Optional<Candidates> candidates(Moment moment, Timeline timeline, long nowMs) {
        return moment.kind() == Moment.Kind.TIME ? timeline.finish(nowMs) : Optional.empty();
    }

    private void reject(Candidates found) {
        throw new QueryRejectedException(
                PastStatus.State.OUT_OF_REACH,
                "the log cannot resolve the moment " + query.at()
                        + ", because a server's clock was wrong; choose a zxid from "
                        + Moment.ofZxid(Math.max(base.zxid(), found.firstZxid())) + " to "
                        + Moment.ofZxid(found.lastZxid())
                        + ", whose changes 'log' lists");
    }
}
