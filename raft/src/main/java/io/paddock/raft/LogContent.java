package io.paddock.raft;

/** How much a server has in the directory of its Raft log. A disk that loses nothing never goes back in this order. */
public enum LogContent {
    /** Raft has not run here. */
    NONE,
    /** A term and a vote. */
    VOTE,
    /** Entries, or the membership of a snapshot that has replaced them. */
    ENTRIES
}
