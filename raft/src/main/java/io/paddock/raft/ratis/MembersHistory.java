package io.paddock.raft.ratis;

import io.paddock.raft.LogPosition;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.io.IOException;

/**
 * Tells changes of members from the entries that only repeat them. Ratis 3.3.1 begins each term with such an entry, and each
 * change with one that has the old members too.
 *
 * @param lastTerm the term at the end of the log
 */
public record MembersHistory(RaftLog log, long lastTerm) {
    /**
     * Returns whether a log that ends at {@code other} may lack a change. Reads the entries that it may lack.
     *
     * @param newest the index of the last entry with members
     */
    public boolean mayHaveChangedAfter(LogPosition other, long newest) throws IOException {
        for (long index = newest; index > other.index() || termAtMost(index) > other.term(); index--) {
            LogEntryProto entry = log.get(index);
            if (entry == null || entry.getConfigurationEntry().getOldPeersCount() > 0) {
                return true;
            }
        }
        return false;
    }

    private long termAtMost(long index) {
        TermIndex entry = log.getTermIndex(index);
        return entry == null ? lastTerm : entry.getTerm();
    }
}
