package io.paddock.raft;

/**
 * The facts about a running Raft node that decide whether it may take part.
 *
 * @param term its newest term
 * @param last the end of its log
 * @param flushed the end of the part that is on disk
 * @param membership that of its log; empty without entries
 * @param leads whether it leads, and has an entry of its own term
 * @param isCurrent whether it leads and has committed that entry, or has caught up with a leader that has
 * @param cutTerm the newest term of the acknowledged entries that a cut of its log may have removed, or 0
 */
public record RaftView(
        long term,
        LogPosition last,
        LogPosition flushed,
        LogMembership membership,
        boolean leads,
        boolean isCurrent,
        long cutTerm) {
    /** The view before the start. */
    static final RaftView NONE =
            new RaftView(0, LogPosition.START, LogPosition.START, LogMembership.NONE, false, false, 0);
}
