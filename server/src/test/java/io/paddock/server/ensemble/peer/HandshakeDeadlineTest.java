package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandshakeDeadlineTest {
    private static final int STEP_MS = 250;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ChannelPromise handshake = channel.newPromise();
    private final AtomicBoolean isComputing = new AtomicBoolean();

    @BeforeEach
    void begin() {
        channel.freezeTime();
        channel.pipeline().addLast(new HandshakeDeadline(handshake, 10_000, isComputing::get));
    }

    private boolean isOpenAfter(int seconds) {
        for (int ms = 0; ms < seconds * 1000; ms += STEP_MS) {
            channel.advanceTimeBy(STEP_MS, TimeUnit.MILLISECONDS);
            channel.runPendingTasks();
        }
        return channel.isOpen();
    }

    @Test
    void theSilenceCountsFromTheLastBytes() {
        assertThat(isOpenAfter(9)).isTrue();
        channel.writeInbound("bytes");

        assertThat(isOpenAfter(9)).isTrue();
        assertThat(isOpenAfter(1)).isFalse();
        assertThatThrownBy(channel::checkException).isInstanceOf(SslHandshakeTimeoutException.class);
    }

    @Test
    void timeInWhichThisServerComputesCountsOnlyForTheUpperLimit() {
        isComputing.set(true);

        assertThat(isOpenAfter(119)).isTrue();
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void aFinishedHandshakeHasNoDeadline() {
        assertThat(handshake.trySuccess()).isTrue();

        assertThat(isOpenAfter(130)).isTrue();
    }
}
