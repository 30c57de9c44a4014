package io.paddock.server.admin.past;

import io.paddock.command.Command;
import io.paddock.machine.Decision;
import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.path.ZnodePath;
import io.paddock.server.ensemble.replica.LogReplayer;
import java.util.List;
import java.util.function.Consumer;

/** Replaces the times in a query by zxids, for a log that a wrong clock has written to. Owned by one thread. */
final class MomentResolver implements LogReplayer.Observer {
    private final PastQuery query;
    private final long baseZxid;
    private final Candidates at;
    private final Candidates until;

    /** Whether the entry in progress can change the result of the query. */
    private boolean matters;

    /**
     * A query that needs no {@link Timeline}.
     *
     * @param doubts the ends of its period
     */
    record Resolved(PastQuery query, List<Doubt> doubts) {
        /** Takes a query whose times are correct. */
        Resolved(PastQuery query) {
            this(query, List.of());
        }

        /** Returns a receiver that rejects the query at the first change that may lie outside the user's period. */
        Consumer<PastRecord> checking(Consumer<PastRecord> result) {
            return record -> {
                if (record instanceof PastRecord.Changed change) {
                    requireCertain(change.zxid());
                }
                result.accept(record);
            };
        }

        /** @throws QueryRejectedException if this transaction may lie on either side of an end of the period */
        void requireCertain(long zxid) {
            for (Doubt doubt : doubts) {
                if (zxid > doubt.firstZxid() && zxid <= doubt.lastZxid()) {
                    throw doubt.rejection("");
                }
            }
        }
    }

    /** A moment, with the first and the last transaction that can have been the latest one then. */
    record Doubt(Moment moment, long firstZxid, long lastZxid) {
        private QueryRejectedException rejection(String advice) {
            return new QueryRejectedException(
                    PastStatus.State.OUT_OF_REACH,
                    "the log cannot resolve the moment " + moment
                            + ", because a server's clock was wrong; choose a zxid from " + Moment.ofZxid(firstZxid)
                            + " to " + Moment.ofZxid(lastZxid) + advice);
        }
    }

    /** Finds a {@link Doubt}. */
    private static final class Candidates {
        private final Moment wanted;
        private long firstZxid;
        private long lastZxid;
        private boolean differ;
        private boolean isComplete;

        Candidates(Moment wanted) {
            this.wanted = wanted;
            isComplete = wanted.kind() != Moment.Kind.TIME;
        }

        void add(long zxid, Timeline.Range moments, boolean matters) {
            isComplete |= moments.low() > wanted.value();
            if (!isComplete) {
                boolean isEarlier = moments.high() <= wanted.value();
                firstZxid = isEarlier ? zxid : firstZxid;
                differ = !isEarlier && (differ || matters);
                lastZxid = zxid;
            }
        }

        Moment momentOf(long zxid) {
            return wanted.kind() == Moment.Kind.TIME ? Moment.ofZxid(zxid) : wanted;
        }

        Doubt doubt(long baseZxid) {
            return new Doubt(wanted, Math.max(baseZxid, firstZxid), lastZxid);
        }

        boolean areSeveral() {
            return differ && firstZxid != lastZxid;
        }
    }

    /** @param baseZxid where the replay begins */
    MomentResolver(PastQuery query, long baseZxid) {
        this.query = query;
        this.baseZxid = baseZxid;
        at = new Candidates(query.at());
        until = new Candidates(query.until());
        matters = baseZxid > 0;
    }

    /** Returns whether a query depends on the times in the log. */
    static boolean hasTime(PastQuery query) {
        return query.at().kind() == Moment.Kind.TIME || query.until().kind() == Moment.Kind.TIME;
    }

    /** Takes the next entry, with the last zxid after it and the moments at which it can have been written. */
    void add(long zxid, Timeline.Range moments) {
        at.add(zxid, moments, matters);
        until.add(zxid, moments, matters);
        matters = false;
    }

    @Override
    public void beforeStep(Decision.Step step, long timeMs) {
        // The servers keep their own znodes up to date without listing the changes.
        matters |= ZnodePath.isWithin(query.path(), ZnodePath.ZOOKEEPER)
                || changesSilently(step.request().command())
                || step.outcome().changes().stream().anyMatch(change -> isRead(change.path()));
    }

    @Override
    public void beforeRestore(long zxid, long timeMs) {
        matters = true;
    }

    /** These commands trigger no watch, so their outcome lists no change. */
    private boolean changesSilently(Command command) {
        return switch (command) {
            case Command.SetAcl set -> isRead(set.path());
            case Command.RaiseSequence raise -> isRead(raise.path());
            case Command.Multi multi -> multi.parts().stream().anyMatch(this::changesSilently);
            default -> false;
        };
    }

    /** The path can be that of a refused request. */
    private boolean isRead(String path) {
        return ZnodePath.isLegal(path)
                && (ZnodePath.isWithin(path, query.path()) || path.endsWith("/" + PastQuery.MARKER));
    }

    /** Returns whether further entries would change nothing. */
    boolean isComplete() {
        return at.isComplete && until.isComplete;
    }

    /**
     * Returns the query after the replay. Its period has all changes that can belong to it, see {@link
     * Resolved#checking}.
     *
     * @throws QueryRejectedException if it asks for znodes, and several states of them can be meant
     */
    Resolved finish() {
        if (query.kind().hasZnodes() && at.areSeveral()) {
            throw at.doubt(baseZxid).rejection(", whose changes 'log' lists");
        }
        return new Resolved(
                new PastQuery(
                        query.kind(),
                        query.path(),
                        at.momentOf(at.firstZxid),
                        until.momentOf(until.lastZxid),
                        query.last(),
                        query.filter()),
                List.of(at.doubt(baseZxid), until.doubt(baseZxid)));
    }
}
