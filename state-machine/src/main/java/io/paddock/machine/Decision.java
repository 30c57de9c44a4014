package io.paddock.machine;

import io.paddock.command.Batch;
import io.paddock.command.Request;
import io.paddock.outcome.Outcome;
import io.paddock.quota.QuotaExcess;
import java.util.List;

/**
 * The changes and replies of an entry, made by {@link CoordinationMachine#decide}. The caller passes each step to
 * {@link CoordinationMachine#publish}.
 *
 * @param batches one for each batch of the entry, in order
 * @param excesses the quota limits that were exceeded, once per limit
 * @param cost the {@link Cost} of the entry
 */
public record Decision(List<DecidedBatch> batches, List<QuotaExcess> excesses, long cost) {

    /** The outcome of a batch. */
    public enum Verdict {
        /** It is the next batch of its server and is applied. */
        APPLIED,
        /**
         * It is the next batch of its server, but the entry has reached {@link Cost#ENTRY_MAX} before its end. Its
         * server must send it again, and the state machine continues where it stopped.
         */
        POSTPONED,
        /** It was applied before and is skipped. */
        DUPLICATE,
        /** A batch before it is missing, so it is skipped. Its server must send it again. */
        GAP,
        /** Its server has restarted since, so it is skipped. */
        OUTDATED
    }

    /**
     * A batch and its verdict. It has steps only if it is applied or postponed. They begin with the first request that
     * no earlier entry has finished.
     */
    public record DecidedBatch(Batch batch, Verdict verdict, List<Step> steps) {}

    /**
     * A request with its outcome and its changes.
     *
     * @param effects opaque to callers
     */
    public record Step(Request request, Outcome outcome, Effects effects) {}

    /** The changes of a step. */
    public interface Effects {

        /** Returns whether the request gets another step in a later entry. Only the last step of an entry can. */
        default boolean isUnfinished() {
            return false;
        }
    }
}
