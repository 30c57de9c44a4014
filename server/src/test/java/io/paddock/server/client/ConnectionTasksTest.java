package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ConnectionTasksTest {

    @Test
    void aTaskForAnEndedLoopDoesNotFailTheThreadThatAppliesEntries() throws InterruptedException {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
        Channel connection = new LocalChannel();
        loop.register(connection).sync();
        ConnectionTasks tasks = new ConnectionTasks(connection
                .pipeline()
                .addLast(new ChannelInboundHandlerAdapter())
                .firstContext());
        AtomicInteger runs = new AtomicInteger();

        tasks.execute(runs::incrementAndGet);
        loop.shutdownGracefully(0, 1, TimeUnit.MINUTES).sync();
        tasks.execute(runs::incrementAndGet);

        assertThat(runs).hasValue(1);
    }
}
