package io.paddock.server.client;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs tasks in the event loop of a connection. A failure closes the connection, which would otherwise hang. */
record ConnectionTasks(ChannelHandlerContext context) implements Executor {

    @Override
    public void execute(Runnable task) {
        context.executor().execute(() -> run(task));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // run passes failures on
    void later(long delayMs, Runnable task) {
        context.executor().schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | OutOfMemoryError failed) {
            context.pipeline().fireExceptionCaught(failed);
        }
    }
}
