package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventLoopsTest {

    private static final int CHECKS = 10;

    private final EventLoops loops = EventLoops.start(3);

    @AfterEach
    void close() {
        loops.close();
    }

    @Test
    void eventLoopsStayBalancedWhicheverClientsClose() throws Exception {
        List<Channel> open = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            open.add(register());
        }
        EventLoop left = open.get(4).eventLoop();
        for (Channel channel : List.copyOf(open)) {
            if (channel.eventLoop().equals(left)) {
                end(channel);
                open.remove(channel);
            }
        }

        List<Channel> later = List.of(register(), register(), register());

        assertThat(open).hasSize(6).noneMatch(channel -> channel.eventLoop().equals(left));
        assertThat(later).allMatch(channel -> channel.eventLoop().equals(left));
    }

    @Test
    void aLoneClientAlwaysGetsTheSameEventLoop() throws Exception {
        for (int i = 0; i < 4; i++) {
            Channel alone = register();
            assertThat(alone.eventLoop()).isSameAs(loops.first());
            end(alone);
        }
    }

    @Test
    void aLoopWithABacklogOfTasksIsStuckOnlyWhileItFinishesNone() throws Exception {
        SynchronousQueue<Boolean> turns = new SynchronousQueue<>();
        try (EventLoops one = EventLoops.start(1)) {
            for (int task = 0; task < 2 * CHECKS; task++) {
                Future<?> _ = one.first().submit(turns::take);
            }
            Future<?> last = one.first().submit(() -> {
                turns.take();
                return turns.take();
            });

            for (int check = 0; check < CHECKS; check++) {
                // The second shows that the first task has ended.
                turns.put(true);
                turns.put(true);
                assertThat(one.checkForStuckLoop()).isFalse();
            }
            turns.put(true);
            boolean isStuck = false;
            for (int check = 0; check < CHECKS; check++) {
                isStuck = one.checkForStuckLoop();
            }
            turns.put(true);
            last.get();
            one.first().submit(() -> {}).sync();

            assertThat(isStuck).isTrue();
            assertThat(one.checkForStuckLoop()).isFalse();
        }
    }

    private Channel register() throws Exception {
        Channel channel = EventLoops.clientChannel().getConstructor().newInstance();
        loops.all().register(channel).sync();
        return channel;
    }

    /** Closes it, and waits until the loops know. */
    private static void end(Channel channel) throws InterruptedException {
        channel.close().sync();
        channel.eventLoop().submit(() -> {}).sync();
    }
}
