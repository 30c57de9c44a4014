package io.paddock.server.http.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.storage.changes.ChangeFeed;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the calls that wait for a change. Each keeps a connection, as a reader of the change feed does, so they share the
 * limit of those, which leaves connections for all other requests. One caller leaves a quarter to the others. Thread-safe.
 */
final class WaitingCalls {
    /** A waiting call takes less than a third of this, with its connection and its stack. */
    private static final int HEAP_BYTES_PER_CALL = 32 << 10;

    private final ChangeFeed feed;
    private final int max;
    private final int ofCallerMax;

    @GuardedBy("this")
    private final Map<Caller, Integer> byCaller = new HashMap<>();

    @GuardedBy("this")
    private int count;

    WaitingCalls(ChangeFeed feed, long heapBytes) {
        this.feed = feed;
        this.max = (int) Math.min(feed.readersMax(), heapBytes / HEAP_BYTES_PER_CALL);
        this.ofCallerMax = max - max / 4;
    }

    /** Counts a call, or fails if there are too many. */
    synchronized void add(Caller caller) throws Failure {
        if (byCaller.getOrDefault(caller, 0) >= ofCallerMax || count >= max || !feed.reserve()) {
            throw new Failure(
                    Failure.BUSY,
                    Failure.nameOf(ErrorCode.THROTTLED_OP),
                    "too many calls wait at this server, which allows " + max + ", and " + ofCallerMax
                            + " of one caller; use another server, or raise paddock.changeFeedReadersMax and PADDOCK_HEAP");
        }
        count++;
        byCaller.merge(caller, 1, Integer::sum);
    }

    synchronized void remove(Caller caller) {
        feed.release();
        count--;
        byCaller.computeIfPresent(caller, (_, calls) -> calls == 1 ? null : calls - 1);
    }
}
