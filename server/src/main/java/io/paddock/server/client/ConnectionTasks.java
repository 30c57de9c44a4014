package io.paddock.server.client;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Runs tasks in the event loop of a connection. A failure closes the connection, which would otherwise hang. */
record ConnectionTasks(ChannelHandlerContext context) implements Executor {

    /** Drops the task if the loop has ended, and the connection with it. A stopping server still applies entries. */
    @Override
    public void execute(Runnable task) {
        try {
            context.executor().execute(() -> run(task));
        } catch (RejectedExecutionException rejected) {
            if (!context.executor().isShuttingDown()) {
                throw rejected;
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // run passes failures on
    void later(long delayMs, Runnable task) {
        context.executor().schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
    }

    /** Like {@link #later}, for long delays: the task does not keep a closed connection in memory, outside the budget. */
    @SuppressWarnings("FutureReturnValueIgnored") // these return the futures that they are called on
    void whileOpen(long delayMs, Runnable task) {
        Future<?> timer = context.executor().schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
        ChannelFuture closed = context.channel().closeFuture();
        ChannelFutureListener cancel = _ -> timer.cancel(false);
        closed.addListener(cancel);
        timer.addListener(_ -> closed.removeListener(cancel));
    }

    /** Runs the task now. Only for the event loop. */
    void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | OutOfMemoryError failed) {
            context.pipeline().fireExceptionCaught(failed);
        }
    }
}
