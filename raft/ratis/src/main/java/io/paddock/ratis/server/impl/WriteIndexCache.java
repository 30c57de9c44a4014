package io.paddock.ratis.server.impl;

import io.paddock.ratis.conf.RaftProperties;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.RaftClientRequest;
import java.util.concurrent.CompletableFuture;

/**
 * Remembers nothing. Ratis' class remembers the index of each client's last entry, so that a read can wait for it. Paddock does not read through
 * Ratis.
 */
class WriteIndexCache {

    private static final CompletableFuture<Long> NONE = CompletableFuture.completedFuture(null);

    WriteIndexCache(RaftProperties properties) {}

    void add(ClientId client, CompletableFuture<Long> index) {}

    /** Returns no index, so the caller does not wait. */
    CompletableFuture<Long> getWriteIndexFuture(RaftClientRequest request) {
        return NONE;
    }
}
