package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;

/** A shutdown while the state machine fails. */
class TestFailedApply extends ScriptedServerBase {

    @Test
    void closingEndsIfTheLastEntryFails() throws Exception {
        FailingState state = new FailingState();
        stateMachine = () -> state;
        startAsFollower("abc");
        assertTrue(append("b", 1, FIRST, 1, entry(1, 1)));
        state.reached.get();
        StateMachineUpdater updater =
                (StateMachineUpdater) ((Supplier<?>) get(server.getState(), "stateMachineUpdater")).get();
        AtomicReference<?> stopIndex = (AtomicReference<?>) get(updater, "stopIndex");
        FutureTask<Void> close = new FutureTask<>(server::close, null);

        new Thread(close).start();
        await(() -> stopIndex.get() != null);
        state.gate.complete(null);
        boolean hasClosed = endsSoon(close);
        // A second call sees the failure, and ends a thread that spins.
        updater.stopAndJoin();
        close.get();

        assertTrue(hasClosed, "Closing never ends if an entry fails meanwhile");
    }

    private static final class FailingState extends BaseStateMachine {
        final CompletableFuture<Void> reached = new CompletableFuture<>();
        final CompletableFuture<Void> gate = new CompletableFuture<>();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            reached.complete(null);
            gate.join();
            throw new IllegalStateException("cannot apply");
        }
    }
}
