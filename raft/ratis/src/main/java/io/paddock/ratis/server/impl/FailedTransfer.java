package io.paddock.ratis.server.impl;

import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.TransferLeadershipRequest;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a leader accept writes again after a failed leadership transfer. Ratis omits that if it cannot reach the target
 * at once.
 */
final class FailedTransfer {
    private FailedTransfer() {}

    static CompletableFuture<RaftClientReply> start(
            TransferLeadership transfer, LeaderStateImpl leader, TransferLeadershipRequest request) {
        if (transfer.pending.get() == null) {
            transfer.pause.begin();
        }
        CompletableFuture<RaftClientReply> reply = transfer.start$ratis(leader, request);
        TransferLeadership.PendingRequest pending = transfer.pending.get();
        if (pending != null && pending.getReplyFuture().isDone()) {
            transfer.pending.compareAndSet(pending, null);
        }
        return reply;
    }
}
