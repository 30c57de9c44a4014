package io.paddock.ratis.server.impl;

import io.paddock.ratis.conf.RaftProperties;
import io.paddock.ratis.protocol.ClientInvocationId;
import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.RaftClientRequest;
import io.paddock.ratis.server.RetryCache;
import java.util.concurrent.CompletableFuture;

/**
 * Remembers nothing. Ratis' class keeps the reply to each entry on the heap of every server, in case a client asks again. Paddock submits each entry
 * once, with a number of its own; the replicated state answers clients that ask again.
 */
class RetryCacheImpl implements RetryCache {

    private static final Statistics NOTHING = new Statistics() {
        @Override
        public long size() {
            return 0;
        }

        @Override
        public long hitCount() {
            return 0;
        }

        @Override
        public double hitRate() {
            return 0;
        }

        @Override
        public long missCount() {
            return 0;
        }

        @Override
        public double missRate() {
            return 0;
        }
    };

    RetryCacheImpl(RaftProperties properties) {}

    /** The outcome of one request, for as long as Ratis holds it. */
    static class CacheEntry implements Entry {

        private final ClientInvocationId key;
        private final CompletableFuture<RaftClientReply> reply = new CompletableFuture<>();
        private volatile boolean isFailed;

        CacheEntry(ClientInvocationId key) {
            this.key = key;
        }

        @Override
        public ClientInvocationId getKey() {
            return key;
        }

        @Override
        public CompletableFuture<RaftClientReply> getReplyFuture() {
            return reply;
        }

        /** Whether the request failed at the leader. */
        boolean isFailed() {
            return isFailed;
        }

        boolean isCompletedNormally() {
            return !isFailed && reply.isDone();
        }

        void updateResult(RaftClientReply result) {
            reply.complete(result);
        }

        void failWithReply(RaftClientReply result) {
            isFailed = true;
            reply.complete(result);
        }

        CompletableFuture<RaftClientReply> failWithException(Throwable failure) {
            isFailed = true;
            reply.completeExceptionally(failure);
            return reply;
        }

        @Override
        public String toString() {
            return key + (reply.isDone() ? ":done" : ":pending");
        }
    }

    /** The entry of a request, which always counts as new. */
    static class CacheQueryResult {

        private final CacheEntry entry;

        CacheQueryResult(CacheEntry entry) {
            this.entry = entry;
        }

        CacheEntry getEntry() {
            return entry;
        }

        boolean isRetry() {
            return false;
        }
    }

    CacheQueryResult queryCache(RaftClientRequest request) {
        return new CacheQueryResult(getOrCreateEntry(ClientInvocationId.valueOf(request)));
    }

    CacheEntry getOrCreateEntry(ClientInvocationId key) {
        return new CacheEntry(key);
    }

    CacheEntry refreshEntry(CacheEntry entry) {
        return entry;
    }

    void invalidateRepliedRequests(RaftClientRequest request) {}

    @Override
    public CacheEntry getIfPresent(ClientInvocationId key) {
        return null;
    }

    @Override
    public Statistics getStatistics() {
        return NOTHING;
    }

    @Override
    public void close() {}
}
