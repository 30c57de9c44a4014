package io.paddock.server.admin.operations;

import io.paddock.outcome.ErrorCode;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers the leadership to another server on request of an operator. Works on the leader only. */
public final class LeadershipMove {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipMove.class);
    private static final int WAIT_TIMEOUT_S = 10;

    private final int self;
    private final RaftNode raft;

    /** @param self the id of this server */
    public LeadershipMove(int self, RaftNode raft) {
        this.self = self;
        this.raft = raft;
    }

    /** Transfers it to the voter with this id, or to the one with the newest log if the argument is empty. */
    public ErrorCode run(String argument) throws InterruptedException {
        if (!raft.isLeaderReady()) {
            LOG.info("cannot transfer the leadership: this server is not the leader; send the request to the leader");
            return ErrorCode.BAD_ARGUMENTS;
        }
        boolean isVoter = raft.members().stream()
                .filter(member -> member.id() != self && !member.observer())
                .map(RaftMember::id)
                .anyMatch(id -> argument.isEmpty() || argument.equals(String.valueOf(id)));
        if (!isVoter) {
            LOG.info(
                    "cannot transfer the leadership to server '{}': it is not one of the other"
                            + " voters of this ensemble",
                    argument);
            return ErrorCode.BAD_ARGUMENTS;
        }
        Optional<Integer> target = argument.isEmpty() ? raft.successor() : Optional.of(Integer.valueOf(argument));
        if (target.isEmpty()) {
            LOG.info("cannot transfer the leadership: no other voter answers");
            return ErrorCode.OPERATION_TIMEOUT;
        }
        CompletionStage<Boolean> moved = raft.transferLeadership(target.get());
        try {
            boolean isDone = moved.toCompletableFuture().get(WAIT_TIMEOUT_S, TimeUnit.SECONDS);
            return isDone ? ErrorCode.OK : ErrorCode.OPERATION_TIMEOUT;
        } catch (ExecutionException | TimeoutException failed) {
            LOG.info("the leadership was not transferred", failed);
            return ErrorCode.OPERATION_TIMEOUT;
        }
    }
}
