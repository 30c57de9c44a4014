package io.paddock.ratis.server.leader;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.server.raftlog.RaftLogIOException;

/**
 * Lets a log appender continue after it could not build a request, for example because the log was purged meanwhile.
 * Ratis leaves the entries that it has read in the appender's buffer, and refuses to build another request until the
 * buffer is empty.
 */
final class FailedRequest {
    private FailedRequest() {}

    static AppendEntriesRequestProto newAppendEntriesRequest(LogAppenderBase appender, long callId, boolean isHeartbeat)
            throws RaftLogIOException {
        try {
            return appender.newAppendEntriesRequest$ratis(callId, isHeartbeat);
        } finally {
            appender.buffer.clear();
        }
    }
}
