package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The entries of a log or a store in the model. Immutable. */
record ModelLog(List<Entry> entries) {
    static final ModelLog EMPTY = new ModelLog(List.of());

    /**
     * Each entry stands for a write, and repeats the membership and the cluster ID that hold after it.
     *
     * @param author distinguishes the entries of leaders that have the same term by mistake
     */
    record Entry(long term, int author, LogMembership membership, long clusterId) {}

    int size() {
        return entries.size();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    LogPosition last() {
        return isEmpty()
                ? LogPosition.START
                : new LogPosition(entries.get(size() - 1).term(), size() - 1L);
    }

    LogMembership membership() {
        return isEmpty() ? LogMembership.NONE : entries.get(size() - 1).membership();
    }

    long clusterId() {
        return isEmpty() ? ClusterId.NONE : entries.get(size() - 1).clusterId();
    }

    ModelLog first(int count) {
        return count >= size() ? this : new ModelLog(List.copyOf(entries.subList(0, count)));
    }

    ModelLog plus(List<Entry> more) {
        List<Entry> all = new ArrayList<>(entries);
        all.addAll(more);
        return new ModelLog(List.copyOf(all));
    }

    /** Returns the length of the common prefix. */
    int shared(ModelLog other) {
        int count = 0;
        while (count < Math.min(size(), other.size()) && Objects.equals(entries.get(count), other.entries.get(count))) {
            count++;
        }
        return count;
    }

    /** Returns this log after a leader has sent its own. Like Raft, it compares only terms. */
    ModelLog following(ModelLog sent) {
        int kept = Math.min(size(), sent.size());
        while (kept > 0
                && entries.get(kept - 1).term() != sent.entries.get(kept - 1).term()) {
            kept--;
        }
        return kept == sent.size() ? this : first(kept).plus(sent.entries.subList(kept, sent.size()));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ModelLog that && entries.equals(that.entries);
    }

    /** Leaves out the memberships, for speed. */
    @Override
    public int hashCode() {
        int hash = 0;
        for (Entry entry : entries) {
            hash = hash * 1_000_003 + Long.hashCode(entry.term()) * 8191 + entry.author();
        }
        return hash;
    }

    @Override
    public String toString() {
        return entries.stream().map(Entry::term).toList().toString();
    }
}
