package io.paddock.ratis.server.impl;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Lets the thread that flushed the entries answer the leader. With nothing to flush, the thread that received the request answers. */
final class FollowerAnswer {
    private FollowerAnswer() {}

    /** Waking a thread of {@code unused} takes as long as the answer. */
    static <T> CompletableFuture<T> whenCompleteInline(
            CompletableFuture<T> appended, BiConsumer<? super T, ? super Throwable> action, Executor unused) {
        return appended.whenComplete(action);
    }
}
