package io.paddock.raft.append;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.util.Timestamp;
import java.util.LinkedHashMap;
import java.util.Map;

/** The requests that a follower has not answered yet. The appender locks this object for each use. */
final class RequestWindow {

    /** The memory of a request without its entries, on both sides. */
    private static final long REQUEST_BYTES = 1 << 10;

    /** With this many requests, their commit notifications and a short request, a socket's buffers are not full. */
    private static final int FEW_REQUESTS = 32;

    private static final int FEW_BYTES = 16 << 10;
    /** The follower keeps entries in memory until they are flushed. */
    private static final long BYTES_MAX = 8 << 20;

    private final Map<Long, Sent> sent = new LinkedHashMap<>();
    private int withEntries;
    private long bytes;
    /** Whether the follower has answered since the last failure. Until then, one request with entries is in flight. */
    private boolean hasAnswered;

    /** A request in flight; {@code firstIndex} is invalid without entries. */
    record Sent(long callId, long firstIndex, int bytes, Timestamp at) {
        boolean hasEntries() {
            return firstIndex != RaftLog.INVALID_LOG_INDEX;
        }
    }

    Sent add(AppendEntriesRequestProto request) {
        long first = request.getEntriesCount() == 0
                ? RaftLog.INVALID_LOG_INDEX
                : request.getEntries(0).getIndex();
        Sent record = new Sent(
                request.getServerRequest().getCallId(), first, request.getSerializedSize(), Timestamp.currentTime());
        sent.put(record.callId(), record);
        if (record.hasEntries()) {
            withEntries++;
            bytes += record.bytes();
        }
        return record;
    }

    /** Removes a request. Returns whether this is the first reply since the last failure. */
    boolean answered(Sent request) {
        if (sent.remove(request.callId()) != null && request.hasEntries()) {
            withEntries--;
            bytes -= request.bytes();
        }
        boolean isFirst = !hasAnswered;
        hasAnswered = true;
        return isFirst;
    }

    /** Forgets all requests, after a failure. */
    void clear() {
        sent.clear();
        withEntries = 0;
        bytes = 0;
        hasAnswered = false;
    }

    boolean contains(Sent request) {
        return sent.containsKey(request.callId());
    }

    /** Returns the first entry in flight, or an index after every entry if there is none. */
    long firstIndex() {
        return sent.values().stream()
                .filter(Sent::hasEntries)
                .mapToLong(Sent::firstIndex)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    boolean hasEntries() {
        return withEntries > 0;
    }

    /** Returns whether nothing was sent since the last failure. */
    boolean isUnused() {
        return !hasAnswered && sent.isEmpty();
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    /** Returns whether another request with entries may be sent. */
    boolean hasRoom() {
        return withEntries == 0 || (hasAnswered && bytes + withEntries * REQUEST_BYTES < BYTES_MAX);
    }

    /** Returns whether the socket's buffer has room for a short request, so that sending it does not block. */
    boolean takesShortRequest() {
        return hasAnswered && sent.size() <= FEW_REQUESTS && bytes <= FEW_BYTES;
    }
}
