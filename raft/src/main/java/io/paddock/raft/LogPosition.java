package io.paddock.raft;

/**
 * A position in the log. Of two logs, the one that ends at the higher position is the newer one, as in elections.
 *
 * @param term the term of the entry
 * @param index its index, -1 before the first
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
    /** The position before the first entry. */
    public static final LogPosition START = new LogPosition(0, -1);

    /** Returns whether the entry at {@code other} is included. */
    public boolean includes(long other) {
        return index >= other;
    }

    /** Returns whether a log that ends here is older than one that ends at {@code other}. */
    public boolean isBefore(LogPosition other) {
        return compareTo(other) < 0;
    }

    /** Returns whether no log can have entries at both positions. Terms never decrease along a log. */
    public boolean contradicts(LogPosition other) {
        return (index <= other.index && term > other.term) || (index >= other.index && term < other.term);
    }

    @Override
    public int compareTo(LogPosition other) {
        return term == other.term ? Long.compare(index, other.index) : Long.compare(term, other.term);
    }
}
