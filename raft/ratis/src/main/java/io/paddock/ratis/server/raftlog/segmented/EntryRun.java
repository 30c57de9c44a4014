package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.LogEntryHeader;

/** Consecutive entries of a segment, by their position in it. */
interface EntryRun {

    /** The number of entries in each run except the last. */
    int LENGTH = 64;

    LogEntryHeader header(int place);

    /** Null if the heap does not have it. */
    LogEntryProto entry(int place);

    /** Returns the offset of an entry in the file. */
    long offset(int place);

    /** Returns the first entries of this run, without their contents. */
    EntryRun released(int count);
}
