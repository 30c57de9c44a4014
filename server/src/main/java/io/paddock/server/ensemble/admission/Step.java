package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import java.util.Set;

/**
 * One result of {@link AdmissionRule#next}. The caller stores the record first, and then acts.
 *
 * @param state the next state
 * @param action the effect on Raft and on the process
 * @param announceTo the peers that may record this start now
 * @param membership the newest that any answer shows; its servers must be probed too
 * @param foreign the peers with the data of another ensemble
 * @param notice for people: why the server waits or must not start; otherwise empty
 */
public record Step(
        AdmissionState state,
        Action action,
        Set<Integer> announceTo,
        LogMembership membership,
        Set<Integer> foreign,
        String notice) {
    /** The effect of a step on Raft and on the process. */
    public enum Action {
        /** Raft does not start yet. */
        WAIT,
        /** Raft runs, or starts after the task of the record and in a term of at least its {@code termMin}. */
        RUN,
        /** The server starts again from its record. */
        RESTART,
        /** The server does not start, and leaves its record as it was. */
        REFUSE,
        /** Raft stops, and the process goes on answering operators. */
        FENCE
    }
}
