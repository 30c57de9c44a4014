package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.statemachine.TransactionContext;
import io.paddock.ratis.util.MemoizedSupplier;
import java.util.Map;

/**
 * Remembers nothing. Ratis' class keeps each entry on the heap of a follower until the follower has applied it, without
 * a limit. Paddock's state machine does not need the object that Ratis made when the entry arrived.
 */
class TransactionManager {

    TransactionManager(Object name) {}

    Map<TermIndex, MemoizedSupplier<TransactionContext>> getMap() {
        return Map.of();
    }

    /** Always null: there is none. */
    TransactionContext get(TermIndex entry) {
        return null;
    }

    TransactionContext computeIfAbsent(TermIndex entry, MemoizedSupplier<TransactionContext> made) {
        return made.get();
    }

    void remove(TermIndex entry) {}
}
